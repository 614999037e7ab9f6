terms:
  - { term: ConfigMap, chinese: 配置映射 }
  - { term: Secret, chinese: 密钥 }
steps:
  currency: Each country will run this Deployment with its own currency. In `shop.yaml`, add a ConfigMap `shop-config` with the key `CURRENCY`, take the variable from there, and press **Apply**.
  password: |-
    The file is about to go into version control, with a password in it. Take `DB_PASSWORD` from the existing Secret `shop-db` instead.

    `kubectl get secret shop-db -o yaml`
checks:
  currency:
    title: CURRENCY comes from the ConfigMap
    proves: When the check changed the ConfigMap, a new Pod got the new value.
  password:
    title: DB_PASSWORD comes from the Secret
    proves: The password can now change without an edit to the manifest.
  private:
    title: No ConfigMap contains the password
    proves: Access to Secrets can be restricted separately from access to settings.
messages:
  currency/stored:
    expected: "a ConfigMap shop-config with CURRENCY: EUR"
    happened: "No ConfigMap `shop-config` has `CURRENCY: EUR`."
    next: Its manifest follows a line with `---`, and needs exactly that key and value under `data`.
  currency/read:
    expected: a new Pod follows a change to CURRENCY in the ConfigMap
    happened: A test changed `CURRENCY` in the ConfigMap, but a new Pod did not get that value.
    next: Read `Environment` in `kubectl describe pods`. Where does the variable get its value?
  password:
    expected: a new Pod follows a change to DB_PASSWORD in the Secret
    happened: A test changed the Secret, but a new Pod did not get the new password.
    next: Read `Environment` in `kubectl describe pods`. Where does the variable get its value?
  stuck:
    expected: a new Pod that starts
    happened: The new Pod cannot start, because of the error `{found}`.
    next: Compare the kind, name and key in each reference with `kubectl describe configmaps,secrets`.
  private:
    expected: the password in the Secret only
    observed: a ConfigMap contains it
    happened: Anyone who can read ConfigMaps can now see the password.
    next: Remove it from the ConfigMap, and refer to the Secret instead.
  password/file:
    expected: shop.yaml without the password in it
    observed: it still contains the password
    next: The file goes into version control, so remove the value from comments and other manifests too.
  password/copy:
    expected: a Deployment without the password in it
    next: Remove every copy of the value, and refer to the Secret instead.
  password/missing:
    expected: "`DB_PASSWORD` in the container"
    observed: the variable is not set
    happened: "`shop` has lost `DB_PASSWORD`, which it needs for its database."
    next: Keep the variable, and take its value from the Secret `shop-db`.
phrases:
  has-password: it still contains the password
hints:
  - "The file needs two manifests: a new ConfigMap, and the Deployment with references in place of its two values."
  - Replace each `value` with `valueFrom`, using `configMapKeyRef` for one and `secretKeyRef` for the other. Both take a `name` and a `key`.
  - "You can also replace the whole `env` list with `envFrom` and two items: a `configMapRef` named `shop-config` and a `secretRef` named `shop-db`."
