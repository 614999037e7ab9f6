steps:
  rollback: |-
    The release `site` announced the spring sale on three replicas, until a colleague experimented with it. Roll back to the latest revision that was right.

    `helm history site`
  chart, settings: Now upgrade `site` to version 2.0.0 of the chart `workbook/web`. Keep its spring sale page and its three replicas.
checks:
  rollback:
    title: The release was rolled back to the last good revision
    proves: A rollback restores a revision's chart and values, and adds a revision of its own.
  chart: { title: The release uses version 2.0.0 of the chart }
  settings:
    title: Three replicas announce the spring sale
    proves: Values work only under the names that the chart's version uses.
messages:
  rollback:
    expected: a rollback to the last revision with the right page and replica count
    happened: The history shows no rollback to the last good revision.
    next: Inspect each revision with `helm get values site --revision N`.
  chart:
    expected: site web-2.0.0 deployed
    happened: "`site` is not deployed with version 2.0.0 of the chart."
    next: Read the columns CHART and STATUS in `helm history site`.
  settings/replicas:
    expected: 3 replicas in the release's manifest
    happened: The chart rendered `{found}` from your values.
    next: Compare `helm get values site` with `helm show values workbook/web --version 2.0.0`.
  settings/page:
    expected: the page of the last good revision
    happened: The release's page does not say `Spring-sale`.
    next: Run `helm get values site`. Did the upgrade get every value that it needs?
  settings/ready:
    expected: three ready, up-to-date Pods
    happened: "`site` does not have three ready, up-to-date Pods."
    next: Run `kubectl get pods`, and describe one that is not ready.
hints:
  - "`helm history site` lists the revisions, and `helm get values site --revision N` shows what each was given."
  - A new major version may rename values, so read `helm show readme workbook/web`. An upgrade that passes one value must pass all of them.
  - Run `helm rollback site 2`, then `helm upgrade site workbook/web --version 2.0.0 --set replicas=3 --set page=Spring-sale`.
