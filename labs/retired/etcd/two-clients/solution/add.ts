const path = "/api/v1/namespaces/default/configmaps/account";

// Adds an amount to the account. Another process does the same at the same time.
function add(amount: number): void {
  for (let attempt = 1; attempt <= 50; attempt++) {
    const account = api.get(path);
    const total = Number(account.data.total) + amount;
    try {
      api.update(path, { ...account, data: { ...account.data, total: String(total) } });
      return;
    } catch (error) {
      if (error.code !== 409) throw error;
    }
  }
}

add(100);
