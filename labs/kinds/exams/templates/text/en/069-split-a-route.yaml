title: Split traffic with an HTTPRoute
task: |
  In the namespace `<<namespace>>`, create the HTTPRoute `<<app>>` for the host `<<app>>.example`. Do not change any existing object.

  1. Attach it to the Gateway `shared` in the namespace `<<elsewhere>>`.
  2. Requests with the header `<<header>>: yes` go to the Service `<<app>>-v2`.
  3. Of all other requests, <<split.new>>% go to `<<app>>-v2` and the rest to `<<app>>-v1`.
checks:
  attached: The Gateway serves the host
  header: Requests with the header reach version 2
  weights: Other requests are split <<split.old>> to <<split.new>>
phrases:
  weights: the route's backends and weights are {found}
explanation: |
  A parent in another namespace needs `namespace`, and its listener must allow routes from yours. Weights are proportions, and default to 1. With equal path and method matches, the rule with more header matches wins.
