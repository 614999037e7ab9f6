title: A Service whose variables collide with the application's
change: A second Service for the database was created under the name `database`.
exposedBy: One Pod of the API was replaced.
explanation: >-
  The kubelet gives every new container variables for each Service in its namespace, among them `DATABASE_PORT=tcp://ADDRESS:5432`.
  The API reads a variable of that name and expects a number, so it exited. No manifest mentions the variable, and older Pods do not
  have it. Set `enableServiceLinks: false`, set the variable yourself, or rename the Service.
diagnosis:
  - One Pod of the API keeps exiting.
  - It has a variable that no manifest sets, with an address in it.
  - That is the address of a new Service, whose name matches the variable.
wrong:
  restart: A new Pod starts under the same conditions as the one that fails. Read that Pod's log first.
