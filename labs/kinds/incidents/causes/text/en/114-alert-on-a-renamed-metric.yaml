title: A false alarm about a metric of the next release
change: The monitoring team changed the rule `NoReceiptsSent` to the name that its metric will have in the next release.
explanation: >-
  The workers still export the old name, so the right side of `unless` was empty, and the alert fired while every receipt was sent on time.
  Sending them again would have given every customer two. This ticket needed a report to the rule's owners, and no repair.
diagnosis:
  - The workers are sending receipts.
  - There is no backlog.
  - The rule counts a metric that no worker exports.
wrong:
  delete-the-rules: Without its rules, the application has no alerts at all. They belong to the team that runs the monitoring, so leave them as they were.
