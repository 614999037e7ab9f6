description: >-
  The Deployment `<<web>>` runs in the namespace `<<ns>>`, and gets requests on port <<webPort>>. Its server also uses the database `<<api>>`, which another
  team runs outside the cluster, but customers can do without it.

task: |-
  <<report>>

  <<description>> This is the request that customers send:

  ```sh
  <<request>>
  ```

  The server has three health endpoints, and lists them in its log at each start.

  <<goal>> You are done when:

  - Every request succeeds and all replicas are up to date and available, even after every Pod is replaced.
  - No request fails while replicas are added, and a hung replica is back within three minutes.
  - While `<<api>>` is down, no request fails, nothing restarts, and a new replica can start.
  - The replicas and all three probes are still there.
  - The application is the same: the current release <<nextVersion>>, no additional environment variable, and the ConfigMap `<<settings>>` as it is.

symptoms:
  degraded:
    report: An alert says that <<name>> has fewer healthy replicas than it should. Requests succeed at the moment.

messages:
  lasting:
    expected: The current release, which serves after every Pod is replaced and through each event that the ticket lists.
    next: The check made this happen in a copy of your cluster. Go through what each probe would report at that moment, and what the kubelet would then do.

phrases:
  rehearsal-dependency: while `<<api>>` was down, {problem}
  rehearsal-new-replicas: while replicas were added, {problem}
  rehearsal-start-alone: a new replica did not become ready while `<<api>>` was down
  workaround: the repair breaks a condition of the ticket
  rehearsal-hang: a replica that hung was not back within three minutes

forbidden:
  old-release: The Deployment no longer has the current release. A rollback can buy time, but the team needs that release, so make it work. `kubectl replace -f <<manifest>>` puts the team's manifest back.
  other-container: Another image or a new environment variable changes the application, which the ticket rules out. Take that back.
  other-behavior: The ConfigMap `<<settings>>` stands for the application's code and data, which you cannot change during an incident. Put its values back.
  no-startup-probe: Without a startup probe, the start has no time limit of its own. Put the probe back.

hints:
  - Run `<<listPods>>`. Which Pods are not ready, and are their containers being restarted?
  - "`kubectl -n <<ns>> describe pod NAME` lists the three probes, where `#failure` is the `failureThreshold`. The events at its end say which one fails, and how. Is that probe wrong, or is it right about the server?"
  - Get the server's side of the story from `kubectl -n <<ns>> logs NAME`, with `--previous` after a restart. Or ask it yourself, with `ssh worker-1 curl -si -m 9 POD_IP:<<webPort>>/PATH`.
