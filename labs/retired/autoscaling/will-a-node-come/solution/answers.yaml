nodes:
  hot: { happens: nothing, because: much-requested }
  waiting: { happens: one-more, because: pod-waits }
  huge: { happens: nothing, because: too-large }
  modest: { happens: one-less, because: little-requested }
  lone: { happens: nothing, because: no-owner }
  limit: { happens: nothing, because: group-is-full }
