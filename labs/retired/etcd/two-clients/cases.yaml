right:
  patch-with-version:
    says: a merge patch that names the version
    edits:
      add.ts: |
        -      api.update(path, { ...account, data: { ...account.data, total: String(total) } });
        +      const { resourceVersion } = account.metadata;
        +      api.patch(path, { metadata: { resourceVersion }, data: { total: String(total) } });
  recursive:
    says: calls itself again after a conflict
    files:
      add.ts: |
        const path = "/api/v1/namespaces/default/configmaps/account";
        function add(amount: number, left = 50): void {
          const account = api.get(path);
          account.data.total = String(Number(account.data.total) + amount);
          try {
            api.update(path, account);
          } catch (error) {
            if (error.code !== 409 || left === 0) throw error;
            add(amount, left - 1);
          }
        }
        add(100);
  update-function:
    says: a function that takes any change
    files:
      add.ts: |
        const path = "/api/v1/namespaces/default/configmaps/account";
        function update(path: string, change: (object: any) => any): void {
          for (let retries = 0; retries <= 50; retries++) {
            try {
              api.update(path, change(api.get(path)));
              return;
            } catch (error) {
              if (error.reason !== "Conflict") throw error;
              sleep(5);
            }
          }
        }
        update(path, (account) => ({ ...account, data: { ...account.data, total: String(Number(account.data.total) + 100) } }));

wrong:
  blind-patch:
    says: a merge patch without a version
    from: start
    fails: nothing-lost
    message: nothing-lost/blind
  version-dropped:
    says: an update from which the version was taken out
    edits:
      add.ts: |
        @@
             try {
        +      delete account.metadata.resourceVersion;
    fails: nothing-lost
    message: nothing-lost/blind
  conflict-swallowed:
    says: the conflict is caught and forgotten
    edits:
      add.ts: |
        -      if (error.code !== 409) throw error;
        +      return;
    fails: nothing-lost
    message: nothing-lost/blind
  read-once:
    says: retries without reading again
    edits:
      add.ts: |
        +  const account = api.get(path);
           for (let attempt = 1; attempt <= 50; attempt++) {
        -    const account = api.get(path);
    fails: nothing-lost
    message: nothing-lost/blind
  conflict-uncaught:
    says: nobody catches the conflict
    edits:
      add.ts: |
        -      if (error.code !== 409) throw error;
        +      throw error;
    fails: nothing-lost
    message: nothing-lost/crashed
  other-code:
    says: retries after another answer than 409
    edits:
      add.ts: |
        -      if (error.code !== 409) throw error;
        +      if (error.code !== 404) throw error;
    fails: nothing-lost
    message: nothing-lost/crashed
  slept:
    says: waits a moment before it reads
    from: start
    edits:
      add.ts: |
        +sleep(50);
         add(100);
    fails: nothing-lost
    message: nothing-lost/blind
  mended-afterwards:
    says: writes blindly, looks again a little later, and adds what it misses
    files:
      add.ts: |
        const path = "/api/v1/namespaces/default/configmaps/account";
        const before = Number(api.get(path).data.total);
        api.patch(path, { data: { total: String(before + 100) } }, "merge");
        sleep(20);
        const after = Number(api.get(path).data.total);
        if (after !== before + 200) api.patch(path, { data: { total: String(after + 100) } }, "merge");
    fails: nothing-lost
    message: nothing-lost/twice
  owner-dropped:
    says: replaces the data and forgets the owner
    edits:
      add.ts: |
        -      api.update(path, { ...account, data: { ...account.data, total: String(total) } });
        +      api.update(path, { ...account, data: { total: String(total) } });
    fails: owner-kept
  glued:
    says: texts put one behind the other
    edits:
      add.ts: |
        -    const total = Number(account.data.total) + amount;
        +    const total = account.data.total + amount;
    fails: nothing-lost
  typo:
    says: a bracket that is not closed
    edits:
      add.ts: |
        -    const account = api.get(path);
        +    const account = api.get(path;
    fails: nothing-lost
    message: nothing-lost/broken
  made-up:
    says: writes the total that the task names
    edits:
      add.ts: |
        -    const total = Number(account.data.total) + amount;
        +    const total = 200;
    fails: nothing-lost
  storm:
    says: goes on writing when the sum is right
    edits:
      add.ts: |
        +for (let turn = 0; turn < 120; turn++) api.patch(path, { metadata: { annotations: { turn: String(turn) } } });
    fails: no-storm
  both:
    says: the API server protects both
    answers: { unlocked: both }
    fails: unlocked
    message: unlocked/both
  none: { says: both are refused, answers: { unlocked: none }, fails: unlocked, message: unlocked/none }

harmless:
  comment:
    says: a comment
    edits:
      add.ts: |
        +// mine
         const path = "/api/v1/namespaces/default/configmaps/account";
  printed:
    says: prints what it did
    edits:
      add.ts: |
        @@
               api.update(path, { ...account, data: { ...account.data, total: String(total) } });
        +      console.log("done");
  renamed:
    says: another name for the total
    edits:
      add.ts: |
        -    const total = Number(account.data.total) + amount;
        +    const sum = Number(account.data.total) + amount;
             try {
        -      api.update(path, { ...account, data: { ...account.data, total: String(total) } });
        +      api.update(path, { ...account, data: { ...account.data, total: String(sum) } });
  fewer-tries:
    says: thirty tries
    edits:
      add.ts: |
        -  for (let attempt = 1; attempt <= 50; attempt++) {
        +  for (let attempt = 1; attempt <= 30; attempt++) {

blind:
  right:
    - says: Updates the whole object and retries after a conflict
      edits:
        add.ts: |
          -// Adds an amount to the account. Another process does the same at the same time.
          @@
          -    const total = Number(account.data.total) + amount;
          +    account.data.total = String(Number(account.data.total) + amount);
               try {
          -      api.update(path, { ...account, data: { ...account.data, total: String(total) } });
          +      api.update(path, account);
          @@
             }
          +  throw new Error("too many conflicts");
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
    - says: Reads and updates in a loop of at most 50 attempts
      edits:
        add.ts: |
          -// Adds an amount to the account. Another process does the same at the same time.
          @@
          -    const total = Number(account.data.total) + amount;
          +    account.data.total = String(Number(account.data.total) + amount);
               try {
          -      api.update(path, { ...account, data: { ...account.data, total: String(total) } });
          +      api.update(path, account);
          @@
             }
          +  throw new Error("too many conflicts");
    - says: Sends a merge patch with the resourceVersion and retries by recursion up to 50 times
      files:
        add.ts: |
          const path = "/api/v1/namespaces/default/configmaps/account";

          function add(amount: number, retries: number = 50): void {
            const account = api.get(path);
            const total = String(Number(account.data.total) + amount);
            try {
              api.patch(path, { metadata: { resourceVersion: account.metadata.resourceVersion }, data: { total: total } }, "merge");
            } catch (error) {
              if (error.code !== 409 || retries === 0) throw error;
              add(amount, retries - 1);
            }
          }

          add(100);
  wrong:
    - says: Retries without a limit, although at most 50 retries are allowed
      edits:
        add.ts: |
          -// Adds an amount to the account. Another process does the same at the same time.
           function add(amount: number): void {
          -  for (let attempt = 1; attempt <= 50; attempt++) {
          +  while (true) {
               const account = api.get(path);
          -    const total = Number(account.data.total) + amount;
          +    account.data.total = String(Number(account.data.total) + amount);
               try {
          -      api.update(path, { ...account, data: { ...account.data, total: String(total) } });
          +      api.update(path, account);
    - says: Replaces all data with the total, although owner must be preserved
      edits:
        add.ts: |
          -// Adds an amount to the account. Another process does the same at the same time.
          @@
          -    const total = Number(account.data.total) + amount;
          +    account.data = { total: String(Number(account.data.total) + amount) };
               try {
          -      api.update(path, { ...account, data: { ...account.data, total: String(total) } });
          +      api.update(path, account);
          @@
             }
          +  throw new Error("too many conflicts");
    - says: Retries the stale total with a fresh resourceVersion, although no addition may be lost
      edits:
        add.ts: |
          -// Adds an amount to the account. Another process does the same at the same time.
           function add(amount: number): void {
          +  const total = String(Number(api.get(path).data.total) + amount);
          @@
          -    const total = Number(account.data.total) + amount;
          +    account.data.total = total;
               try {
          -      api.update(path, { ...account, data: { ...account.data, total: String(total) } });
          +      api.update(path, account);
          @@
             }
          +  throw new Error("too many conflicts");
    - says: Retries 51 times, although the limit is 50
      edits:
        add.ts: |
          -// Adds an amount to the account. Another process does the same at the same time.
           function add(amount: number): void {
          -  for (let attempt = 1; attempt <= 50; attempt++) {
          +  for (let attempt = 0; attempt <= 51; attempt++) {
               const account = api.get(path);
          -    const total = Number(account.data.total) + amount;
          +    account.data.total = String(Number(account.data.total) + amount);
               try {
          -      api.update(path, { ...account, data: { ...account.data, total: String(total) } });
          +      api.update(path, account);
          @@
             }
          +  throw new Error("too many conflicts");
    - says: Falls back to an unchecked patch after the last conflict, so an addition can be lost
      edits:
        add.ts: |
          -// Adds an amount to the account. Another process does the same at the same time.
           function add(amount: number): void {
          -  for (let attempt = 1; attempt <= 50; attempt++) {
          +  for (let attempt = 1; attempt <= 20; attempt++) {
               const account = api.get(path);
          -    const total = Number(account.data.total) + amount;
          +    account.data.total = String(Number(account.data.total) + amount);
               try {
          -      api.update(path, { ...account, data: { ...account.data, total: String(total) } });
          +      api.update(path, account);
          @@
             }
          +  const last = api.get(path);
          +  api.patch(path, { data: { total: String(Number(last.data.total) + amount) } }, "merge");
    - says: Retries after every error, so a write whose response is lost is applied twice
      edits:
        add.ts: |
          -// Adds an amount to the account. Another process does the same at the same time.
          @@
          -    const total = Number(account.data.total) + amount;
          +    account.data.total = String(Number(account.data.total) + amount);
               try {
          -      api.update(path, { ...account, data: { ...account.data, total: String(total) } });
          +      api.update(path, account);
          @@
          -      if (error.code !== 409) throw error;
          +      continue;
          @@
             }
          +  throw new Error("too many conflicts");
    - says: Writes a fixed owner instead of preserving the entry
      edits:
        add.ts: |
          -// Adds an amount to the account. Another process does the same at the same time.
           function add(amount: number): void {
          -  for (let attempt = 1; attempt <= 50; attempt++) {
          -    const account = api.get(path);
          -    const total = Number(account.data.total) + amount;
          +  for (let attempt = 0; attempt <= 50; attempt++) {
               try {
          -      api.update(path, { ...account, data: { ...account.data, total: String(total) } });
          +      const account = api.get(path);
          +      const total = Number(account.data.total) + amount;
          +      account.data = { owner: "ada", total: String(total) };
          +      api.update(path, account);
          @@
             }
          +  throw new Error("Too many conflicts");

redundant:
  no-storm: a storm of writes also makes the other program run out of tries; this check names the cause
evidence:
  unlocked: { recording: test/parity/data/keys/lab-api.txt }
