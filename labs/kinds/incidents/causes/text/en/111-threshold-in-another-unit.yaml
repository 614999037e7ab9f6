title: A false alarm with a threshold in the wrong unit
change: The monitoring team converted the rule `HighLatency` to milliseconds, so that its value is easier to read.
explanation: >-
  The threshold stayed at 1, which now meant one millisecond, so the alert fired although responses were as fast as ever.
  Measure what an alert claims before you act on it. This one needed a report to the rule's owners, and no repair.
diagnosis:
  - Nine in ten responses take a fraction of a second.
  - The rule multiplies by 1000, and still compares with 1.
wrong:
  delete-the-rules: Without its rules, the application has no alerts at all. They belong to the team that runs the monitoring, so leave them as they were.
