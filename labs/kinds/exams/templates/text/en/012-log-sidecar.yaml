title: Add a sidecar that prints a log file
task: |
  The Deployment `<<app>>` in the namespace `<<namespace>>` writes its log to `<<directory>>/app.log`, where `kubectl logs` cannot see it.

  1. Add a sidecar container, that is, an init container that keeps running. Name it `<<sidecar>>` and use the image `busybox:1.37`.
  2. The sidecar must print each line of that file to its standard output as it is written.

  Do not change the command of the existing container.
checks:
  sidecar: The Deployment has the sidecar container
  logs: The sidecar's log follows the file
  command: The application's command is unchanged
phrases:
  sidecar: "no init container has this name, this image and `restartPolicy: Always`"
  command: the container `app` has a different command
messages:
  once: The sidecar prints each new line exactly once
explanation: |
  A native sidecar is an init container with `restartPolicy: Always`. Containers have separate file systems, so both must mount one volume. The sidecar starts first, when the file does not exist yet.
