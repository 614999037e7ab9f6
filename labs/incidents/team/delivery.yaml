# Half of the incidents whose causes are all listed here have their application delivered by Flux. Codes depend on this
# list, so raise the version of a released cause if you add or remove it.
# A subject says what its author intended, like those of the routines. It is a pattern for `git log --grep`, so it has only plain words.
causes:
  - { cause: 1, subject: Adjust the resources of the API }
  - { cause: 2 }
  - { cause: 4, subject: Align the ports of the Services }
  - { cause: 7, subject: Tidy up the database manifest }
  - { cause: 8, subject: Narrow the permissions after the audit }
  - { cause: 11, subject: Release the next patch version }
  - { cause: 12, subject: Release the next patch version }
  - { cause: 13, subject: Tidy up the database manifest }
  - { cause: 14, subject: Start the tiers in order }
  - { cause: 15, subject: Prepare the next release }
  - { cause: 16, subject: Adjust the resources of the worker }
  - { cause: 17, subject: Tidy up the proxy configuration }
  - { cause: 18 }
  - { cause: 19 }
  - { cause: 21, subject: Use the standard paths, without: [api-setting] }
  - { cause: 25, subject: Use the standard security settings }
  - { cause: 26, subject: Adopt the recommended labels }
  - { cause: 28, subject: Use the names from the platform guide }
  - { cause: 30, subject: Apply the hardening checklist, without: [api-setting] }
  - { cause: 34, subject: Simplify the settings of the API, without: [api-setting] }
  - { cause: 35, subject: Update the owners }
  - { cause: 36, subject: Align the ports of the policies }
  - { cause: 41, subject: Sync the permissions with staging }
  - { cause: 42, subject: Remove unused objects }
  - { cause: 43, subject: Apply the hardening checklist }
  - { cause: 44, subject: Adjust the resources of the worker }
  - { cause: 56, subject: Sync the settings with staging, without: [api-setting] }
  - { cause: 58, subject: Add capacity for the campaign }
  - { cause: 62, subject: Restore objects from the old repository }
  - { cause: 63, subject: Tidy up the proxy configuration }
  - { cause: 67, subject: Prepare the next version of the API }
  - { cause: 68, subject: Adjust the resources of the worker }
  - { cause: 73, subject: Release the workers }
  - { cause: 74, subject: Speed up the rollouts }
  - { cause: 75, subject: Catch up after a deployment }
  - { cause: 77 }
  - { cause: 78 }
  - { cause: 79, subject: Update the owners }
  - { cause: 81, subject: Adopt the recommended labels }
  - { cause: 83 }
  - { cause: 84, subject: Relax the timing of the report }
  - { cause: 85, subject: Sync the report with staging }
  - { cause: 86, subject: Guard against stuck runs }
  - { cause: 87, subject: Tidy up the settings of the report }
  - { cause: 89 }
  - { cause: 90, subject: Update the owners }
  - { cause: 91, subject: Simplify the selectors }
  - { cause: 92 }
  - { cause: 93, subject: Spare the disk of the leader }
  - { cause: 94, subject: Shorten the path to the leader }
  - { cause: 97 }
  - { cause: 98, subject: Narrow the policy after the audit }
  - { cause: 99 }
  - { cause: 100, subject: Adopt the recommended labels }
  - { cause: 110 }
  - { cause: 111 }
  - { cause: 112 }
  - { cause: 113 }
  - { cause: 114 }
  - { cause: 115 }

routines:
  api-release: Release the API
  api-environment: Pass the standard variables to the API
  api-memory: Set the memory limit from measurements
  web-image: Update nginx
  web-cpu: Adjust the resources of the front end
  worker-release: Release the worker
  cache-memory: Adjust the resources of the cache
  web-history: Clean up old revisions
  database-owner: Enroll the database in backups
  feature-flag: Add a feature flag
  api-setting: Extend the settings of the API
  next-configuration: Prepare the next configuration
  maintenance-page: Add a page for the proxy
  partner-service: Give the partner a stable name
  headless-service: Prepare peer discovery
  service-owner: Label the Services
  exporter-port: Update the ports of the database
  monitoring-policy: Restrict access after the audit
  backup-access: Update the policy of the database
  policy-review: Review the policies
  reader-role: Update the permissions
  role-verb: Sync the Role with the client library
  new-account: Use a separate ServiceAccount
  quota: Apply the new budget
  web-budget: Prepare for node maintenance
  namespace-label: Update the labels for billing
  workers-environment: Pass the standard variables to the workers
  workers-setting: Extend the settings of the workers
  queue-owner: Update the queue manifest
  preview: Add a static page
  second-host: Add a host name
  second-name: Prepare the new names of the Services
  backup-policy: Prepare for the backup agent
  object-quota: Limit the number of objects
  web-autoscaler: Scale with the load
  queue-memory: Adjust the resources of the queue
  next-queue: Try the next version of Redis

otherSubjects: [Address review comments, Follow up on the last change, Sync with the template, Update the manifests]
