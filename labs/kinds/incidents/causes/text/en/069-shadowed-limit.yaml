title: A test value that overrides the real limit
change: The API got a rate limit of <<limit>> requests a second. A value of 2, with which it had been tested, was left in its Secret.
exposedBy: A campaign began, and customers now arrive in peaks.
explanation: >-
  If several sources in `envFrom` have the same key, the last one wins, and the Secret comes after the ConfigMap. Each replica therefore
  refused its third request in a second, which never came until the peaks began. Ask a running container for the value that it really
  has, and keep each key in one place.
diagnosis:
  - The API refuses requests above a limit of 2.
  - The ConfigMap has a much higher limit.
  - The Secret has the same key.
wrong:
  raise-it-again: The value there was high enough already. Check which value the containers have, and where else it could come from.
