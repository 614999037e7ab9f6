title: "Access control: kubeconfig and RBAC"

quiz:
  switching-context:
    stem: What does `kubectl config use-context staging` change?
    options:
      file: A setting in your own kubeconfig
      everyone: The default for all of the cluster's users
      objects: The namespace of your Pods
    explanations:
      file: It sets `current-context` in your local file, which determines where your later commands are sent.
      everyone: Contexts exist only in kubeconfig files. The cluster does not know about them, so other users are unaffected.
      objects: No object moves or changes. The context only supplies defaults for the commands that you type afterwards.
  forbidden:
    stem: 'A request fails with `Forbidden: User "dana" cannot list resource "pods"`. What is the problem?'
    options:
      credentials: Her credentials have expired
      permission: No binding grants her that action
      network: kubectl cannot reach the cluster
    explanations:
      credentials: The message names the user, so authentication succeeded. Expired credentials would produce `Unauthorized` instead.
      permission: The API server knows who she is, but found no rule that allows this verb on this resource.
      network: The message comes from the API server itself, so the connection to the cluster must have worked.
  new-account:
    stem: You create a ServiceAccount in a new cluster and nothing else. Can it list Pods?
    options:
      own: Yes, in its own namespace
      all: Yes, until a Role restricts it
      no: No, not in any namespace
    explanations:
      own: Belonging to a namespace grants no access to it. The account needs a binding even for its own namespace.
      all: Roles never restrict. RBAC refuses everything that has not been granted, and roles only add permissions.
      no: A ServiceAccount is only an identity. It cannot list Pods until a binding grants it a suitable role.
  cluster-role-bound:
    stem: A RoleBinding in `default` grants the ClusterRole `view` to an account. Where can the account list Pods?
    options:
      everywhere: In every namespace
      namespace: In `default` only
      nowhere: Nowhere at all
    explanations:
      everywhere: That would take a ClusterRoleBinding. The binding, and not the role, determines where the permissions apply.
      namespace: A RoleBinding grants permissions only in its own namespace, even when it refers to a ClusterRole.
      nowhere: A RoleBinding may refer to a ClusterRole. That is the usual way to reuse one role in many namespaces.
  two-roles:
    stem: An account has the role `edit` in a namespace. You then also grant it the read-only role `view` there. Can it still delete Pods?
    options:
      yes: Yes, because permissions add up
      stricter: No, because the stricter role wins
      newer: No, because the newer binding wins
    explanations:
      yes: A request is allowed if any rule allows it. To take the permission away, remove the `edit` binding.
      stricter: RBAC has no deny rules, so a role can never cancel what another role has granted.
      newer: Bindings have no order or priority. The account has all the permissions of all its bindings.
  get-is-not-list:
    stem: Dana's only role has just the verb `get` on Pods. What happens when her account runs `kubectl get pods`?
    options:
      all: It sees all of the Pods
      empty: It sees an empty table
      forbidden: It gets a Forbidden error
    explanations:
      all: Despite the command's name, asking for all Pods uses the verb `list`, which has not been granted.
      empty: The API server does not filter a list by permission. It either allows the request or refuses it.
      forbidden: Without a name, the command needs the verb `list`. The verb `get` reads one object by its name.
  listing-nodes:
    stem: A monitoring tool must list nodes, which belong to no namespace. What does it need?
    options:
      role: A Role and a RoleBinding
      cluster: A ClusterRole and a ClusterRoleBinding
      mixed: A ClusterRole and a RoleBinding
    explanations:
      role: Both are limited to one namespace, so they cannot grant access to resources outside all namespaces.
      cluster: Only a ClusterRoleBinding grants permissions at the level of the cluster, which is where nodes exist.
      mixed: The RoleBinding would limit the role to one namespace, and nodes are not in any namespace.
  non-root:
    stem: "An image runs as root. You set `runAsNonRoot: true` and no `runAsUser`. What happens?"
    options:
      refused: The container is not started
      chosen: Kubernetes picks another user
      warning: It runs as root, with a warning
    explanations:
      refused: The setting is a check. The node sees that the user would be root and reports `CreateContainerConfigError`.
      chosen: The setting does not choose a user. You have to supply one, with `runAsUser` or in the image.
      warning: The check is enforced, not advisory. The node refuses to start a container that would run as root.
  read-only-root:
    stem: "After you set `readOnlyRootFilesystem: true`, an application cannot write to `/tmp`. What is the best fix?"
    options:
      role: Grant it a Role with `update`
      root: Run the container as user 0
      volume: Mount an emptyDir at that path
    explanations:
      role: RBAC controls requests to the Kubernetes API. It has no effect on the files inside a container.
      root: A read-only file system refuses writes from every user, including root, so this would only add risk.
      volume: Volumes are not affected by the setting, so the application gets one writable directory and no more.
  root-and-the-api:
    stem: A container runs as the Linux user root. Which permissions does it have in the Kubernetes API?
    options:
      admin: Those of an administrator
      account: Those of its ServiceAccount
      creator: Those of the person who created it
    explanations:
      admin: Linux users and Kubernetes identities are unrelated. The API server does not know which Linux user sent a request.
      account: The Pod authenticates with its ServiceAccount's token, so that account's bindings decide what it may do.
      creator: A Pod does not inherit the identity of its creator. It acts as the ServiceAccount named in its spec.
  wrong-group:
    stem: |-
      A Role with this rule is bound to an account. The account can list Services, but not Deployments.

      ```yaml
      rules:
        - apiGroups: [""]
          resources: ["services", "deployments"]
          verbs: ["get", "list"]
      ```

      What is wrong?
    options:
      group: Deployments are in another API group
      one: A rule applies only to its first resource
      cluster: Deployments require a ClusterRole
    explanations:
      group: '`""` means the core group, and not every group. Deployments need a rule for `apps`.'
      one: A rule covers every combination of the groups, resources and verbs that it lists.
      cluster: Deployments belong to a namespace, so a Role there can grant access to them.
  read-the-refusal:
    stem: |-
      You have allowed the ServiceAccount `monitor` to list Pods in `shop`. The monitoring Pod there still gets this error:

      ```text
      Error from server (Forbidden): pods is forbidden: User "system:serviceaccount:shop:default" cannot list resource "pods" in API group "" in the namespace "shop"
      ```

      What should you change?
    options:
      verb: Add the verb `watch` to the Role
      account: Set `serviceAccountName` in the Pod
      namespace: Move the RoleBinding to `default`
    explanations:
      verb: The refused verb is `list`, and the Role does not apply to the user in this message at all.
      account: The user's name ends in `default`, so the Pod is not using the account to which you gave the permission.
      namespace: In this user name, `shop` is the namespace and `default` is the account. The binding is in the right place.
  wrong-subject:
    stem: |-
      A Pod in the namespace `tools` runs as its ServiceAccount `backup`. It must list the Pods in `default`, but gets `Forbidden`. The Role is correct. What is wrong with the binding?

      ```yaml
      kind: RoleBinding
      metadata: { name: backup, namespace: default }
      subjects:
        - { kind: ServiceAccount, name: backup, namespace: default }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: pod-reader }
      ```
    options:
      subject: The subject's namespace must be `tools`
      role: The binding's namespace must be `tools`
      group: It must be a ClusterRoleBinding
    explanations:
      subject: The subject says where the account is, and the binding's own namespace says where the permissions apply.
      role: That would grant permissions in `tools`, whereas the Pods to list are in `default`.
      group: A RoleBinding can name an account from any namespace, so there is no need to open up the whole cluster.
  binding-elsewhere:
    stem: |-
      Dana was meant to work only in `team-a`, but has just deleted a Deployment in `default`. This command gave her access. What is wrong with it?

      ```text
      $ kubectl create clusterrolebinding dana-edits -n team-a --clusterrole=edit --user=dana
      clusterrolebinding.rbac.authorization.k8s.io/dana-edits created
      ```
    options:
      secret: It grants a ClusterRole instead of a Role
      scope: This kind of binding has no namespace
      wait: Her context also has to name `team-a`
    explanations:
      secret: A RoleBinding could have granted the same ClusterRole in `team-a` alone. The binding determines the scope.
      scope: A ClusterRoleBinding applies everywhere, and `-n` has no effect on it. She needs a RoleBinding in `team-a`.
      wait: A context only supplies a default. She could still name any other namespace with `-n`.
  lists-secrets:
    stem: |-
      A dashboard should show the names of a team's Secrets, but never their contents. With this rule, it has leaked a password. What is wrong?

      ```yaml
      rules:
        - apiGroups: [""]
          resources: ["secrets"]
          verbs: ["list"]
      ```
    options:
      nothing: It lacks a rule that denies `get`
      contents: A list contains the whole objects
      group: An empty group allows every resource
    explanations:
      nothing: RBAC has no rules that deny, and this one does not allow `get` in the first place.
      contents: "`kubectl get secrets -o yaml` needs only `list`, and prints every value. RBAC cannot allow just the names."
      group: '`""` is the core group, and the rule covers only the resource that it names.'
  change-the-context:
    stem: You will work in `{namespace}` all day, and your kubeconfig is prepared for that. Send all your later commands there, without editing or adding an entry.
    explanations:
      right: kubectl has set `current-context` in your own kubeconfig. Nothing changes in the cluster, or for other users.
      wrong: The star marks the current context. A subcommand of `kubectl config` moves it to the context that you name.
  grant-a-role:
    stem: You created both objects in `default`, but `{account}` still may not list `{resource}`. Let it, without writing another rule or granting anything more.
    explanations:
      right: A Role has no effect until a RoleBinding grants it to a subject. The API server now allows `{account}` that one action.
      wrong: A third object, with a name of its own, has to connect the two. It identifies a ServiceAccount as `NAMESPACE:NAME`.
  account-elsewhere:
    stem: Only the ServiceAccount `{account}` in `{namespace}` should get to list the Pods in `default`. The Role is correct, so fix the binding.
    explanations:
      right: The subject says where the account is, and the binding's own namespace says where the permissions apply.
      wrong: The file names a namespace twice. Which says where the permissions apply, and which where the account is?
  rule-without-effect:
    stem: This Role is bound to `{user}`, who still cannot list `{resource}`. Fix it, without wildcards or further permissions.
    explanations:
      right: A rule must name the resource's API group, here `{group}`, without a version. The empty string means only the core group.
      wrong: The original error names exactly what the request needs. Compare each of its parts with the rule, and grant no more.

misconceptions:
  accounts-can-read-their-namespace:
    belief: A ServiceAccount can read the objects in its own namespace.
    truth: It cannot read them until a binding grants it a role.
  cluster-roles-apply-everywhere:
    belief: A ClusterRole always grants access to the whole cluster.
    truth: The binding determines the scope. A RoleBinding limits a ClusterRole to one namespace.
  the-stricter-role-wins:
    belief: Granting a stricter role takes permissions away.
    truth: RBAC has no deny rules. A subject has the permissions of all its bindings together.
  get-includes-list:
    belief: The verb get allows everything that kubectl get does.
    truth: get reads one named object. Reading a collection needs the verb list.
  non-root-picks-a-user:
    belief: runAsNonRoot makes a container run as an ordinary user.
    truth: It only refuses to start a container that would run as root. Choose the user with runAsUser.
