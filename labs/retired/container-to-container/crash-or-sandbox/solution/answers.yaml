after:
  process: { uid: same, address: same, restarts: one, files: kept }
  sandbox: { uid: same, address: new, restarts: both, files: kept }
  pod: { uid: new, address: new, restarts: none, files: lost }
