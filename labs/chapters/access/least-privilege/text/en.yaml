terms:
  - { term: RBAC, chinese: 基于角色的访问控制 }
  - { term: ServiceAccount, chinese: 服务账号 }
  - { term: RoleBinding, chinese: 角色绑定 }
steps:
  account: A reporting tool needs an identity of its own. Create a ServiceAccount named `reporter` in the namespace `shop`.
  reads: |-
    The tool reports on the Deployments in `shop`, so it needs to `get` and `list` them. Give `reporter` just that permission.

    `kubectl auth can-i list deployments -n shop --as=system:serviceaccount:shop:reporter`
checks:
  account:
    title: The ServiceAccount reporter exists in shop
    proves: The tool has an identity of its own.
  reads:
    title: It can get and list Deployments in shop
    proves: A role takes effect when a binding grants it to a subject.
  minimal:
    title: No other verb, resource or namespace is granted, and nothing to anyone else
    proves: A stolen token would reveal the Deployments of one namespace and nothing else.
messages:
  account:
    expected: a ServiceAccount reporter in shop
    happened: "`shop` has no ServiceAccount named `reporter`."
    next: Run `kubectl get serviceaccounts -A`. Is reporter listed, and in which namespace?
  reads/list:
    expected: "`auth can-i list deployments` says yes for reporter in shop"
    observed: reporter may not `list` them
    happened: "`reporter` may not `list` the Deployments in `shop`."
    next: Read `kubectl describe role,rolebinding -n shop`. Does a binding connect the right subject to the right resource and API group?
  reads/get:
    expected: "`auth can-i get deployments` says yes for reporter in shop"
    observed: reporter may not `get` them
    happened: "`reporter` may `list` the Deployments, but not `get` one."
    next: Read the `Verbs` column of `kubectl describe role -n shop`.
  minimal:
    expected: only get and list on Deployments in shop, for reporter only
    happened: "Too much is granted: {found}."
    next: Delete that binding or narrow its role. Adding a stricter role does not take permissions away.
milestones:
  role:
    gained: A Role in `shop` now has a rule for listing Deployments.
hints:
  - "You need three objects, all in the namespace `shop`: a ServiceAccount, a Role and a RoleBinding."
  - "`kubectl create role` takes `--verb` and `--resource`. `kubectl create rolebinding` takes `--role` and `--serviceaccount=NAMESPACE:NAME`."
  - After creating the account, run `kubectl create role reader -n shop --verb=get,list --resource=deployments` and `kubectl create rolebinding reporter -n shop --role=reader --serviceaccount=shop:reporter`.
