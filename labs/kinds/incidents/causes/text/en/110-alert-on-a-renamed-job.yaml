title: A false alarm about a job that does not exist
change: The monitoring team changed the rule `NoSuccessfulRequests` to the job name `<<job>>`, ahead of renaming the job.
explanation: >-
  No series has that label yet, and `or vector(0)` turns an empty result into zero, so the alert fired while every request succeeded.
  Check an alert against the service before you act on it. This one needed a report to the rule's owners, and no repair.
diagnosis:
  - The request succeeds.
  - So do those of the customers, which are counted under the job `<<web>>`.
  - The rule asks for another job.
wrong:
  delete-the-rules: Without its rules, the application has no alerts at all. They belong to the team that runs the monitoring, so leave them as they were.
