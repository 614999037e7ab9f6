title: Process parts in parallel
task: |
  In the namespace `<<namespace>>`, run the Job `<<other>>` with the image `busybox:1.37`.

  1. It completes after <<completions>> Pods have succeeded, and runs two at a time.
  2. Each Pod prints only `part N`, where `N` is its own completion index, starting at 0.
  3. The Job's retry limit is <<retries>>, and it is deleted automatically <<kept.hours>> hours after it finishes.
checks:
  completed: <<completions>> Pods have succeeded, two at a time
  indexed: Each Pod has printed its index
  cleanup: The retries and the time to live are set
explanation: |
  With `completionMode: Indexed`, each container has the variable `JOB_COMPLETION_INDEX`. A Job's completion mode and its containers' commands cannot be changed, so correcting them means recreating the Job.
