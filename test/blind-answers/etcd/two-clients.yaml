right:
  - says: Updates the whole object and retries after a conflict
    files:
      add.ts: |
        const path = "/api/v1/namespaces/default/configmaps/account";

        function add(amount: number): void {
          for (let attempt = 1; attempt <= 50; attempt++) {
            const account = api.get(path);
            account.data.total = String(Number(account.data.total) + amount);
            try {
              api.update(path, account);
              return;
            } catch (error) {
              if (error.code !== 409) throw error;
            }
          }
          throw new Error("too many conflicts");
        }

        add(100);
  - says: Retries recursively with a merge patch that carries the resourceVersion
    files:
      add.ts: |
        const path = "/api/v1/namespaces/default/configmaps/account";

        function add(amount: number, retries: number = 30): void {
          const account = api.get(path);
          const total = String(Number(account.data.total) + amount);
          const resourceVersion = account.metadata.resourceVersion;
          try {
            api.patch(path, { metadata: { resourceVersion }, data: { total } }, "merge");
          } catch (error) {
            if (error.code !== 409 || retries === 0) throw error;
            add(amount, retries - 1);
          }
        }

        add(100);
wrong:
  - says: Retries without a limit, although at most 50 retries are allowed
    files:
      add.ts: |
        const path = "/api/v1/namespaces/default/configmaps/account";

        function add(amount: number): void {
          while (true) {
            const account = api.get(path);
            account.data.total = String(Number(account.data.total) + amount);
            try {
              api.update(path, account);
              return;
            } catch (error) {
              if (error.code !== 409) throw error;
            }
          }
        }

        add(100);
  - says: Replaces all data with the total, although owner must be preserved
    files:
      add.ts: |
        const path = "/api/v1/namespaces/default/configmaps/account";

        function add(amount: number): void {
          for (let attempt = 1; attempt <= 50; attempt++) {
            const account = api.get(path);
            account.data = { total: String(Number(account.data.total) + amount) };
            try {
              api.update(path, account);
              return;
            } catch (error) {
              if (error.code !== 409) throw error;
            }
          }
          throw new Error("too many conflicts");
        }

        add(100);
  - says: Retries the stale total with a fresh resourceVersion, although no addition may be lost
    files:
      add.ts: |
        const path = "/api/v1/namespaces/default/configmaps/account";

        function add(amount: number): void {
          const total = String(Number(api.get(path).data.total) + amount);
          for (let attempt = 1; attempt <= 50; attempt++) {
            const account = api.get(path);
            account.data.total = total;
            try {
              api.update(path, account);
              return;
            } catch (error) {
              if (error.code !== 409) throw error;
            }
          }
          throw new Error("too many conflicts");
        }

        add(100);
