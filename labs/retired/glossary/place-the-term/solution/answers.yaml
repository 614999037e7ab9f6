places:
  destination-nat: [ worker-1 ]
  source-nat: [ worker-1, gateway ]
  memory: [ worker-1, gateway ]
  default-route: [ client, worker-1 ]
  forwarding: [ worker-1, worker-2, gateway ]
  bridge: [ worker-2 ]
  virtual: [ client, worker-1 ]
  public: [ gateway ]
