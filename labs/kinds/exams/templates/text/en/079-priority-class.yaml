title: Give a Deployment a higher priority
task: |
  1. Create the PriorityClass `<<class>>`. Its value is one less than the highest among the existing classes that are not built in. It must not be the default class.
  2. Its Pods must never preempt other Pods.
  3. Run the Deployment `<<app>>` in the namespace `<<namespace>>` with that class.

  Do not change any other existing object.
checks:
  value: The class has the value <<values.wanted>>
  policy: It does not preempt
  used: The Deployment runs with the class
phrases:
  default: "the class has `globalDefault: true`"
explanation: |
  The built-in classes begin with `system-`. With `preemptionPolicy: Never`, a Pod goes ahead of Pods with a lower priority in the scheduler's queue, but evicts none.
