# Half of the incidents whose causes are all listed here have their application delivered by Flux. Codes depend on this
# list, so raise the version of a released cause if you add or remove it.
# A subject says what its author intended, like those of the routines. It is a pattern for `git log --grep`, so it has only plain words.
causes:
  - { cause: 1, subject: Adjust the resources of the API }
  - { cause: 2, undone: [share-the-secret] }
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
  - { cause: 18, undone: [follow-the-rename] }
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
  - { cause: 83, undone: [replace] }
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

# Each has several subjects, because a learner who knew them all would recognize the cause by its unfamiliar one.
routines:
  api-release: [Release the API, Ship the next API version, Promote the API from staging]
  api-environment:
    [Pass the standard variables to the API, Align the environment of the API, Follow the platform conventions]
  api-memory: [Set the memory limit from measurements, Resize the API, Apply the sizing review]
  web-image: [Update nginx, Bump the proxy image, Pick up the security fixes]
  web-cpu: [Adjust the resources of the front end, Tune the CPU of the front end, Match the requests to the usage]
  worker-release: [Release the worker, Bump the image of the worker, Promote the worker from staging]
  cache-memory: [Adjust the resources of the cache, Resize the cache, Revisit the limits of the cache]
  web-history: [Clean up old revisions, Tidy up the front end manifest, Use the default of the chart]
  database-owner: [Enroll the database in backups, Apply the storage checklist, Update the database manifest]
  feature-flag: [Add a feature flag, Sync the flags with staging, Prepare the experiment]
  api-setting: [Extend the settings of the API, Complete the configuration, Bring the API settings up to date]
  next-configuration: [Prepare the next configuration, Stage the settings for the migration, Split the configuration]
  maintenance-page: [Add a page for the proxy, Prepare the proxy for downtime, Import the files of the proxy]
  partner-service: [Give the partner a stable name, Stop using external names directly, Add the missing Service]
  headless-service: [Prepare peer discovery, Expose the Pods individually, Complete the Services]
  service-owner: [Label the Services, Follow the labeling guide, Record who runs what]
  exporter-port:
    [Update the ports of the database, Prepare the database for monitoring, Rework the Service of the database]
  monitoring-policy: [Restrict access after the audit, Lock down the metrics, Apply the network baseline]
  backup-access: [Update the policy of the database, Revise who may reach the database, Sync the policies with staging]
  policy-review: [Review the policies, Close the findings of the audit, Tidy up the policies]
  reader-role: [Update the permissions, Apply the access review, Replace shared credentials with a Role]
  role-verb: [Sync the Role with the client library, Revise the Role of the API, Match the Role to the documentation]
  new-account: [Use a separate ServiceAccount, Separate the identities, Follow the guide on least privilege]
  quota: [Apply the new budget, Revise the quota, Apply the capacity plan]
  web-budget: [Prepare for node maintenance, Limit voluntary disruptions, Apply the availability checklist]
  namespace-label:
    [Update the labels for billing, Bring the namespace up to standard, Sync the namespace with the inventory]
  workers-environment:
    [Pass the standard variables to the workers, Align the environment of the workers, Sync the workers with staging]
  workers-setting:
    [Extend the settings of the workers, Update the mail settings, Complete the configuration of the workers]
  queue-owner: [Update the queue manifest, Tidy up the queue, Follow the conventions for Redis]
  preview: [Add a static page, Try the new layout, Set up a second environment]
  second-host: [Add a host name, Extend the routes, Prepare the move to another domain]
  second-name: [Prepare the new names of the Services, Keep an alias for older clients, Begin to rename the Services]
  backup-policy: [Prepare for the backup agent, Isolate the backup traffic, Tighten the network rules]
  object-quota: [Limit the number of objects, Guard against runaway automation, Adopt the standard quota]
  web-autoscaler: [Scale with the load, Stop sizing the front end by hand, Prepare for the season]
  queue-memory: [Adjust the resources of the queue, Resize the queue, Revisit the limits of Redis]
  next-queue: [Try the next version of Redis, Prepare the upgrade of the queue, Add a second Redis server]

otherSubjects: [Address review comments, Follow up on the last change, Sync with the template, Update the manifests]

# From the fourth generation on, these replace all subjects above. They are dealt out to causes and harmless changes
# alike, so only a commit's diff tells what it does. There is one for each change that fits into a set-up.
sharedSubjects:
  - Address review comments
  - Follow up on the last change
  - Sync with the template
  - Update the manifests
  - Apply the platform checklist
  - Close the findings of the review
  - Bring over the changes from staging
  - Prepare for next week
  - Finish the ticket from the last sprint
  - Follow the team conventions
  - Apply the suggestions from the pull request
  - Catch up with the upstream chart
  - Make the change agreed in planning
  - Work through the backlog
  - Tidy up before the freeze
  - Carry over the settings from the old repository
  - Complete the handover tasks
  - Apply the quarterly housekeeping
  - Match the other environments
  - Take the next step of the migration
  - Follow the updated runbook
  - Resolve the open action items
  - Merge the maintenance branch
  - Make the requested adjustment
  - Regenerate from the shared base
  - Pay down some technical debt
