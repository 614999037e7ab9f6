steps:
  batches: Each run of this container resizes one batch of photos, and six batches are waiting. Turn `job.yaml` into a Job named `thumbnails` that works through them two at a time, and press **Apply**.
  retries: A corrupt photo can make a batch fail. Allow three retries in total, each in a new Pod, so that you can read the logs of the failed ones.
  deadline: A batch that hangs never fails, so it uses up no retries. Stop the whole Job after five minutes.
checks:
  batches:
    title: Six batches succeed, two at a time
    proves: The Job controller creates Pods until enough of them have succeeded.
  retries:
    title: Three retries are allowed, each in a new Pod
  deadline:
    title: The whole Job stops after five minutes
    proves: The Job's deadline covers all of its Pods and retries together.
messages:
  batches/parallel:
    expected: a Job thumbnails that runs 2 Pods at a time
    happened: No Job named `thumbnails` runs two Pods at a time.
    next: Compare the first lines of `kubectl describe job thumbnails` with the task.
  batches:
    expected: 6 successful Pods
    happened: The Job did not finish exactly six batches.
    next: Look at `COMPLETIONS` in `kubectl get jobs`, and at the status of the Pods.
  batches/work:
    expected: the log line batch finished
    next: Compare the container's command with the original one.
  retries:
    expected: a limit of 3 retries
    next: "`kubectl get job thumbnails -o yaml` shows the defaults that were filled in."
  retries/pods:
    expected: a new Pod for each retry
    happened: A retry would restart the container in the same Pod.
    next: Read `kubectl explain job.spec.template.spec.restartPolicy`. Which value leaves a failed container alone?
  retries/attempts:
    expected: 3 retries of a failing batch, and then a failed Job
    happened: In a test of three minutes, a batch that always fails was retried {found} times.
    next: Look at `kubectl get job thumbnails -o yaml`. Which other field decides what happens after a failure?
  deadline:
    expected: a deadline of 300 seconds for the Job
    happened: The Job as a whole has no deadline of 300 seconds.
    next: Look at `kubectl get job thumbnails -o yaml`. A deadline inside `template` applies to each Pod separately.
hints:
  - "A Job has `apiVersion: batch/v1`. The Pod's `spec` moves to `spec.template.spec`."
  - Four numbers belong in the Job's own `spec`, beside `template`. The restart policy belongs in the Pod's `spec`.
  - "Use `apiVersion: batch/v1` and `kind: Job`, with `completions: 6`, `parallelism: 2`, `backoffLimit: 3` and `activeDeadlineSeconds: 300`. Put `restartPolicy: Never` beside `containers`."
