title: Runs that succeed without delivering anything
change: For a future release, the key `REPORT_URL` in `<<cronJob>>-config` was renamed to `<<key>>`.
explanation: >-
  Without `REPORT_URL`, the present release only logs its report and exits with 0, so every Job was `Complete`. A Job's status shows that a
  process has ended without an error, and not that its result has arrived. Keep both keys until the release that reads the new one.
diagnosis:
  - The Jobs run on time, and succeed.
  - The newer runs sum up the orders and exit, without the line that says where they sent the report.
  - The address is under a key that this release does not read.
wrong:
  restart-the-recipient: The recipient's log has no failed request. Find out whether anything is sent to it.
