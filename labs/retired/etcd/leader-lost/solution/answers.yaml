order: [ crash, asks, stands, leads, write, old-back ]
writes: { leader-only: { fate: lost }, on-majority: { fate: survives }, acknowledged: { fate: survives } }
winner: most-recent-log
