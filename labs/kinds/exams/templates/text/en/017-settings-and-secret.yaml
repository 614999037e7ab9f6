title: Configure an application with a ConfigMap and a Secret
task: |
  Work in the namespace `<<namespace>>`.

  1. Create the ConfigMap `<<app>>-settings` with `log-level=<<level>>`, and the Secret `<<app>>-database` with `password=<<password>>`.
  2. In the Deployment `<<app>>`, set the environment variable `LOG_LEVEL` from that key of the ConfigMap.
  3. Give the same container the Secret's password as the file `<<directory>>/password`.
checks:
  objects: The ConfigMap and the Secret have their values
  variable: LOG_LEVEL comes from the ConfigMap
  file: The file contains the Secret's password
phrases:
  secret: the Deployment does not refer to the Secret, or contains the password itself
explanation: |
  `configMapKeyRef` lets a variable's name differ from its key. By default, a Secret volume is a directory with one file for each key, so mount it at the directory.
