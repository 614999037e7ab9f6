const path = "/api/v1/namespaces/default/configmaps/account";

// Adds an amount to the account. Another process does the same at the same time.
function add(amount: number): void {
  const account = api.get(path);
  const total = Number(account.data.total) + amount;
  api.patch(path, { data: { total: String(total) } }, "merge");
}

add(100);
