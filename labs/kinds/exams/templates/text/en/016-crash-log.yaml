title: Collect the evidence of a crash
task: |
  One container of the Pod `<<app>>` in the namespace `<<namespace>>` crashed and was restarted. Do not change or delete the Pod.

  1. Write the name of that container to `/opt/answers/container.txt`.
  2. Write the exit code of the crash to `/opt/answers/exit-code.txt`.
  3. From the log of the run that crashed, write only the lines that contain `ERROR` to `/opt/answers/errors.log`.
checks:
  container: container.txt names the container that crashed
  code: exit-code.txt has its exit code
  errors: errors.log has the error lines of the crashed run
explanation: |
  `kubectl describe pod` shows each container's restart count and last state. `kubectl logs` prints the current run unless you add `--previous`.
