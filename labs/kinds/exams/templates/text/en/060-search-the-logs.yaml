title: Search the logs of several Pods
task: |
  Use the logs of the Pods with the label `track=live` in the namespace `<<namespace>>`.

  1. Write the name of the Pod that handled order <<order>> to `/opt/answers/pod.txt`.
  2. Write the total number of their log lines with the status 503 to `/opt/answers/count.txt`.
  3. Write the last two lines of the log of the Pod from step 1, with timestamps, to `/opt/answers/last.log`.
checks:
  pod: pod.txt names the Pod that handled the order
  count: count.txt has the number of failed requests
  last: last.log has the last two lines with timestamps
explanation: |
  With a label selector, `kubectl logs` prints only the last ten lines of each Pod unless you add `--tail=-1`. `--prefix` shows which Pod each line comes from.
