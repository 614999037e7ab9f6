writes: { leader-in-a: { takes: 3 ms }, leader-in-b: { takes: 32 ms }, after-a-fire: { takes: 32 ms } }
rate: "31"
election: 2000 ms
