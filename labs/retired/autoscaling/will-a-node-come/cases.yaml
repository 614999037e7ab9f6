right:
  in-words:
    says: with spaces in place of hyphens
    answers:
      nodes:
        hot: { happens: nothing, because: much requested }
        waiting: { happens: one more, because: pod waits }
        huge: { happens: nothing, because: too large }
        modest: { happens: one less, because: little requested }
        lone: { happens: nothing, because: no owner }
        limit: { happens: nothing, because: group is full }
  underscores:
    says: with underscores
    answers:
      nodes:
        hot: { happens: nothing, because: much_requested }
        waiting: { happens: one_more, because: pod_waits }
        huge: { happens: nothing, because: too_large }
        modest: { happens: one_less, because: little_requested }
        lone: { happens: nothing, because: no_owner }
        limit: { happens: nothing, because: group_is_full }
  reversed:
    says: the states in reverse order
    answers:
      nodes:
        limit: { happens: nothing, because: group-is-full }
        lone: { happens: nothing, because: no-owner }
        modest: { happens: one-less, because: little-requested }
        huge: { happens: nothing, because: too-large }
        waiting: { happens: one-more, because: pod-waits }
        hot: { happens: nothing, because: much-requested }

wrong:
  hot-one-more-processors-busy:
    says: busy processors bring a node
    answers: { nodes/hot/happens: one-more, nodes/hot/because: processors-busy }
    fails: use
    message: use/nodes-follow-use
  hot-processors-busy:
    says: it stays, because the processors are busy
    answers: { nodes/hot/because: processors-busy }
    fails: use
    message: use/nodes-follow-use
  modest-nothing-processors-busy:
    says: a busy node stays
    answers: { nodes/modest/happens: nothing, nodes/modest/because: processors-busy }
    fails: use
    message: use/busy-nodes-stay
  modest-one-more:
    says: a busy node gets company
    answers: { nodes/modest/happens: one-more }
    fails: use
    message: use/busy-nodes-stay
  huge-one-more-pod-waits:
    says: whoever waits gets a node
    answers: { nodes/huge/happens: one-more, nodes/huge/because: pod-waits }
    fails: grows
    message: grows/any-machine-will-come
  limit-one-more-pod-waits:
    says: forgets the maximum
    answers: { nodes/limit/happens: one-more, nodes/limit/because: pod-waits }
    fails: grows
    message: grows/any-machine-will-come
  waiting-nothing-too-large:
    says: nothing happens by itself
    answers: { nodes/waiting/happens: nothing, nodes/waiting/because: too-large }
    fails: grows
  lone-one-less-little-requested:
    says: the Pod moves
    answers: { nodes/lone/happens: one-less, nodes/lone/because: little-requested }
    fails: shrinks
    message: shrinks/any-pod-can-move
  lone-much-requested:
    says: mixes the reasons up
    answers: { nodes/lone/because: much-requested }
    fails: shrinks

standard: []

harmless:
  spaces:
    says: spaces around the answers
    answers:
      nodes:
        hot: { happens: " nothing ", because: " much-requested " }
        waiting: { happens: " one-more ", because: " pod-waits " }
        huge: { happens: " nothing ", because: " too-large " }
        modest: { happens: " one-less ", because: " little-requested " }
        lone: { happens: " nothing ", because: " no-owner " }
        limit: { happens: " nothing ", because: " group-is-full " }
  leading:
    says: a space before them
    answers:
      nodes:
        hot: { happens: " nothing", because: " much-requested" }
        waiting: { happens: " one-more", because: " pod-waits" }
        huge: { happens: " nothing", because: " too-large" }
        modest: { happens: " one-less", because: " little-requested" }
        lone: { happens: " nothing", because: " no-owner" }
        limit: { happens: " nothing", because: " group-is-full" }
  trailing:
    says: a space behind them
    answers:
      nodes:
        hot: { happens: "nothing ", because: "much-requested " }
        waiting: { happens: "one-more ", because: "pod-waits " }
        huge: { happens: "nothing ", because: "too-large " }
        modest: { happens: "one-less ", because: "little-requested " }
        lone: { happens: "nothing ", because: "no-owner " }
        limit: { happens: "nothing ", because: "group-is-full " }
  capitals:
    says: capital letters
    answers:
      nodes:
        hot: { happens: NOTHING, because: MUCH-REQUESTED }
        waiting: { happens: ONE-MORE, because: POD-WAITS }
        huge: { happens: NOTHING, because: TOO-LARGE }
        modest: { happens: ONE-LESS, because: LITTLE-REQUESTED }
        lone: { happens: NOTHING, because: NO-OWNER }
        limit: { happens: NOTHING, because: GROUP-IS-FULL }
  capital-first:
    says: a capital at the front
    answers:
      nodes:
        hot: { happens: Nothing, because: Much-requested }
        waiting: { happens: One-more, because: Pod-waits }
        huge: { happens: Nothing, because: Too-large }
        modest: { happens: One-less, because: Little-requested }
        lone: { happens: Nothing, because: No-owner }
        limit: { happens: Nothing, because: Group-is-full }
  tab:
    says: a tab behind them
    answers:
      nodes:
        hot: { happens: "nothing\t", because: "much-requested\t" }
        waiting: { happens: "one-more\t", because: "pod-waits\t" }
        huge: { happens: "nothing\t", because: "too-large\t" }
        modest: { happens: "one-less\t", because: "little-requested\t" }
        lone: { happens: "nothing\t", because: "no-owner\t" }
        limit: { happens: "nothing\t", because: "group-is-full\t" }
  shouted-words:
    says: capitals and spaces
    answers:
      nodes:
        hot: { happens: NOTHING, because: MUCH REQUESTED }
        waiting: { happens: ONE MORE, because: POD WAITS }
        huge: { happens: NOTHING, because: TOO LARGE }
        modest: { happens: ONE LESS, because: LITTLE REQUESTED }
        lone: { happens: NOTHING, because: NO OWNER }
        limit: { happens: NOTHING, because: GROUP IS FULL }
  reversed-spaces:
    says: in reverse order, with spaces
    answers:
      nodes:
        limit: { happens: " nothing ", because: " group-is-full " }
        lone: { happens: " nothing ", because: " no-owner " }
        modest: { happens: " one-less ", because: " little-requested " }
        huge: { happens: " nothing ", because: " too-large " }
        waiting: { happens: " one-more ", because: " pod-waits " }
        hot: { happens: " nothing ", because: " much-requested " }
evidence:
  nodes: { source: "https://github.com/kubernetes/autoscaler/blob/0024f2540ece/cluster-autoscaler/FAQ.md" }
