terms:
  - { term: event, chinese: 事件 }
  - { term: container, chinese: 容器 }
steps:
  frontend: |-
    `frontend` should run the same web server as `reports`, a healthy Pod in the cluster. Find the fault, fix the file and press **Apply**, which recreates its Pods.

    `kubectl get pods`
  database: |-
    `database` should run PostgreSQL 17, where the team logs in with `correct-horse`. Find out why it fails, and get it running.

    `kubectl get pods`
checks:
  frontend:
    title: frontend serves its welcome page
    proves: When a container cannot start, the Pod's events say why.
  database:
    title: database runs with its password
    proves: When a container starts and then exits, its log says why.
messages:
  frontend/image:
    expected: frontend runs the version of nginx that the task names
    observed: that version is not running
    happened: No Pod named `frontend` runs the same image as `reports`.
    next: Compare `Image` in `kubectl describe pod frontend` and `kubectl describe pod reports`, character by character.
  frontend/server:
    expected: nginx responds inside frontend
    happened: "`frontend` has the right image, but served no welcome page."
    next: Read the container's state and any command in `kubectl describe pod frontend`.
  frontend/pull:
    expected: nginx responds inside frontend
    observed: its image is not on the node
    happened: The node could not get the image `{found}`.
    next: Read the events at the end of `kubectl describe pod frontend`, and use exactly the task's version.
  database/image:
    expected: database uses the image postgres:17
    happened: No Pod named `database` uses `postgres:17` anymore.
    next: The image was right. Restore it, and read `kubectl logs database`.
  database/server:
    expected: PostgreSQL accepts connections
    happened: PostgreSQL in `database` did not accept connections.
    next: Read `kubectl logs database`, or the container's command if that log is empty. Does the file give PostgreSQL what it asks for?
  database/pull:
    expected: PostgreSQL accepts connections
    observed: its image is not on the node
    happened: The node could not get the image `{found}`.
    next: Read the events at the end of `kubectl describe pod database`, and use exactly the task's version.
  database/password:
    expected: PostgreSQL requires the password correct-horse
    observed: it has another password, or accepts connections without one
    happened: PostgreSQL runs, but does not require the password `correct-horse`.
    next: Give that value to the password variable named in the log, and do not use the `trust` method.
  database/open:
    expected: a login that needs the password
    observed: a wrong password was accepted
    happened: PostgreSQL runs, but now lets anyone log in without the password.
    next: Remove the setting `trust`, which turns authentication off. The log of the failed start offered a second option.
facts:
  tag: The node could not pull `nginx:1.72`, the image of `frontend`.
  healthy: The healthy Pod `reports` runs `nginx:1.27`.
  password: PostgreSQL exits because `POSTGRES_PASSWORD` is not set.
hints:
  - Start with `kubectl get pods`. The STATUS column tells you whether to read a Pod's events or its log.
  - "`kubectl describe pod frontend` shows which image could not be pulled. `kubectl logs database` names a missing environment variable."
  - Change the tag `1.72` to `1.27`, and rename the variable `DB_PASSWORD` to `POSTGRES_PASSWORD`.
