title: Another team's server refuses the reports
change: The team that runs `<<recipient>>` set it to refuse all reports during a migration, and did not announce that.
explanation: >-
  The CronJob ran on time and reached the server, which responded with 503, so nothing in your application needed a repair.
  Only that team knows when its server can store reports again. Tell them which object refuses the reports, and how old the last one is.
diagnosis:
  - The runs reach the recipient, which responds with 503.
  - Its configuration returns that status for every report.
  - The last run that completed shows the age of the last report.
wrong:
  reopen-it: Another team runs that server, and may have closed it for a reason. Put it back, or start again, and tell them what you have found.
