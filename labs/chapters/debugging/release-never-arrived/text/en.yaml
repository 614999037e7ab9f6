steps:
  created, intent: |-
    A colleague applied `mailer.yaml`, saw `created` and went home, but no Pod ever appeared. Find out what `mailer` lacks, and provide it.

    `kubectl get deployments,pods`
  running: |-
    The Pods exist now, but no mail goes out. Find out what stops them this time, and get both running.

    `kubectl get pods`
checks:
  created:
    title: The Pods exist
    proves: When there is no Pod, the events of its owner have the reason.
  running:
    title: Both replicas run, with the mail server's password
    proves: A container cannot start while a Secret lacks a key that it requires.
  intent:
    title: mailer keeps its own identity, and takes its password from a Secret
messages:
  created:
    expected: Pods of mailer
    observed: no Pod has the label app=mailer
    happened: "`mailer` still has no Pods."
    next: Which object creates a Deployment's Pods? Read its events, or all of them with `kubectl events`.
  running:
    expected: 2 ready replicas
    happened: "`mailer` does not have two ready replicas."
    next: Run `kubectl get pods` again. If the symptom has changed, read the events of a Pod.
  running/password:
    expected: the password in SMTP_PASSWORD
    happened: The Pods run, but `SMTP_PASSWORD` does not hold the mail server's password.
    next: Compare the manifest with `kubectl describe secret smtp`.
  intent:
    expected: the ServiceAccount mailer
    happened: No Deployment `mailer` runs as the ServiceAccount `mailer` anymore.
    next: Undo that change, because the Pods need that identity. `kubectl get serviceaccounts` shows what exists.
  intent/secret:
    expected: a reference to the Secret
    observed: the password is in the manifest
    happened: Anyone who reads the Deployment can now see the password.
    next: "`kubectl describe secret smtp` shows what you can refer to."
  running/image:
    expected: the manifest's image, workbook.example/web-app:1.0
    happened: "`mailer` no longer uses `workbook.example/web-app:1.0`."
    next: The image is not one of the causes. Restore it.
  intent/config-map:
    expected: the password only in a Secret
    observed: a ConfigMap contains it
    happened: A ConfigMap now contains the password.
    next: Delete that copy, and read the keys in `kubectl describe secret smtp`.
  running/no-password:
    expected: the mail server's password in `SMTP_PASSWORD`
    observed: the variable is not set
    happened: The Pods now look healthy, but without `SMTP_PASSWORD` they cannot send mail.
    next: Undo that change, and compare the key that the variable asks for with the keys of the Secret.
facts:
  account: The Pods were refused, because their ServiceAccount `mailer` did not exist.
  key: The Secret `smtp` keeps the password under the key `smtp-password`.
  reference: The containers ask for a key that their Secret does not have.
hints:
  - Start at the top with `kubectl get deployments,replicasets`, and read the events of the last object that exists.
  - The ReplicaSet is not allowed to create a Pod that refers to something missing. Once Pods exist, their own events take over.
  - Run `kubectl create serviceaccount mailer`. Then change the key in `mailer.yaml` to `smtp-password`, and apply the file.
