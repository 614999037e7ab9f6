right:
  rows-reversed:
    says: the last term first
    answers:
      places:
        public: [gateway]
        virtual: [client, worker-1]
        bridge: [worker-2]
        forwarding: [worker-1, worker-2, gateway]
        default-route: [client, worker-1]
        memory: [worker-1, gateway]
        source-nat: [worker-1, gateway]
        destination-nat: [worker-1]
  marks-reversed:
    says: the last place first
    answers:
      places:
        destination-nat: [worker-1]
        source-nat: [gateway, worker-1]
        memory: [gateway, worker-1]
        default-route: [worker-1, client]
        forwarding: [gateway, worker-2, worker-1]
        bridge: [worker-2]
        virtual: [worker-1, client]
        public: [gateway]
  capitals:
    says: capital letters
    answers:
      places:
        destination-nat: [WORKER-1]
        source-nat: [WORKER-1, GATEWAY]
        memory: [WORKER-1, GATEWAY]
        default-route: [CLIENT, WORKER-1]
        forwarding: [WORKER-1, WORKER-2, GATEWAY]
        bridge: [WORKER-2]
        virtual: [CLIENT, WORKER-1]
        public: [GATEWAY]

wrong:
  destination-nat-worker-1-gateway:
    says: destination-nat at worker-1, gateway
    answers: { places/destination-nat: [worker-1, gateway] }
    fails: nat
    message: nat/source-changes
  source-nat-worker-1:
    says: source-nat at worker-1
    answers: { places/source-nat: [worker-1] }
    fails: nat
  memory-worker-1: { says: memory at worker-1, answers: { places/memory: [worker-1] }, fails: nat }
  bridge-worker-1-worker-2:
    says: bridge at worker-1, worker-2
    answers: { places/bridge: [worker-1, worker-2] }
    fails: ways
  forwarding-gateway:
    says: forwarding at gateway
    answers: { places/forwarding: [gateway] }
    fails: ways
  virtual-client-worker-1-worker-2:
    says: virtual at client, worker-1, worker-2
    answers: { places/virtual: [client, worker-1, worker-2] }
    fails: addresses
    message: addresses/not-a-machine
  public-worker-1-gateway:
    says: public at worker-1, gateway
    answers: { places/public: [worker-1, gateway] }
    fails: addresses
evidence:
  places:
    nothing: "Its two connections are recorded for pod-to-service/there-and-back and egress/two-translations, but not each mechanism."
