checks:
  orders:
    title: Orders reach the database
    proves: Each program finds the next one by the name of its Service, which it gets as a setting.
  password:
    title: Orders work again 2 minutes after the password changes
    proves: The kubelet refreshes a mounted Secret, whereas a variable keeps its value until the container is replaced.
  secret:
    title: The password is in none of your files
messages:
  orders:
    expected: every order is accepted
    observed: "{found}; {cause}"
    happened: "Customers did not get their tea: {found} ({cause})."
    next: Follow an order through the logs of `web` and `api`. How far does it get?
  orders/elsewhere:
    expected: the orders are in the provider's database
    observed: it has {stored} of the {accepted} orders that the shop accepted
    happened: The shop accepted {accepted} orders, but the owner found {stored} in the provider's database.
    next: Set `DATABASE_HOST` to the database that the owner has rented.
  password:
    expected: an order succeeds 2 minutes after the change
    observed: "after those 2 minutes, {found}; {cause}"
    happened: "Two minutes after the password changed, customers still could not order: {cause}."
    next: No Pod is restarted. Which way of passing a Secret follows a change? Try `sh provided/change-password.sh NEW`.
  password/sub-path:
    expected: an order succeeds 2 minutes after the change
    observed: "after those 2 minutes, {found}; {cause}"
    happened: "Two minutes after the password changed, customers still could not order: {cause}."
    next: The kubelet never refreshes a file that is mounted with `subPath`. Mount the Secret as a directory.
  secret:
    expected: files that are safe to commit
    observed: "{file} contains the password, as text or in base64"
    happened: Anyone who reads `{file}` gets the database's password, as text or in base64.
    next: Remove the password, and refer to the existing Secret `database` by name.
story:
  first-orders: the first customers order tea
  new-password: the provider changes the database's password
hints:
  - "`api` needs a Deployment and a Service, as `web` did, but only `web` has to reach it. If a Pod crashes, `kubectl logs` names the setting that it lacks."
  - A container gets its variables once, when it starts. The files of a mounted Secret follow a change, unless you mount them with `subPath`.
  - "Give `web` the variable `API_URL=http://api`, with a Service `api` from port 80 to 8080. In `api`, mount the Secret `database` at `/etc/database`, and set `DATABASE_PASSWORD_FILE=/etc/database/password` and `DATABASE_HOST`."
