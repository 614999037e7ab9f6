right:
  - says: Counts matching Pods per zone on all nodes and subtracts the count from 100
    files:
      zone-spread.ts: |
        function zoneOf(node) {
          return node.node.metadata.labels["topology.kubernetes.io/zone"];
        }

        function preScore(pod, left, all) {
          const counts = {};
          for (const node of all) {
            const found = node.pods.filter((other) => other.metadata.labels?.app === pod.metadata.labels.app).length;
            counts[zoneOf(node)] = (counts[zoneOf(node)] ?? 0) + found;
          }
          return counts;
        }

        function score(pod, node, state) {
          return Math.max(0, 100 - state[zoneOf(node)]);
        }
  - says: Gives 100 points to the emptiest available zones and none to the others
    files:
      zone-spread.ts: |
        function zoneOf(node) {
          return node.node.metadata.labels["topology.kubernetes.io/zone"];
        }

        function preScore(pod, left, all) {
          const counts = {};
          for (const node of all) {
            const found = node.pods.filter((other) => other.metadata.labels?.app === pod.metadata.labels.app).length;
            counts[zoneOf(node)] = (counts[zoneOf(node)] ?? 0) + found;
          }
          return { counts, fewest: Math.min(...left.map((node) => counts[zoneOf(node)])) };
        }

        function score(pod, node, state) {
          return state.counts[zoneOf(node)] === state.fewest ? 100 : 0;
        }
wrong:
  - says: Counts only the nodes that passed the filters, although Pods on cordoned nodes must count
    files:
      zone-spread.ts: |
        function zoneOf(node) {
          return node.node.metadata.labels["topology.kubernetes.io/zone"];
        }

        function preScore(pod, left, all) {
          const counts = {};
          for (const node of left) {
            const found = node.pods.filter((other) => other.metadata.labels?.app === pod.metadata.labels.app).length;
            counts[zoneOf(node)] = (counts[zoneOf(node)] ?? 0) + found;
          }
          return counts;
        }

        function score(pod, node, state) {
          return Math.max(0, 100 - state[zoneOf(node)]);
        }
  - says: Hard-codes the app web instead of using the label of the Pod being scheduled
    files:
      zone-spread.ts: |
        function zoneOf(node) {
          return node.node.metadata.labels["topology.kubernetes.io/zone"];
        }

        function preScore(pod, left, all) {
          const counts = {};
          for (const node of all) {
            const found = node.pods.filter((other) => other.metadata.labels?.app === "web").length;
            counts[zoneOf(node)] = (counts[zoneOf(node)] ?? 0) + found;
          }
          return counts;
        }

        function score(pod, node, state) {
          return Math.max(0, 100 - state[zoneOf(node)]);
        }
  - says: Subtracts 25 points per Pod, so zones with four or more Pods tie and their counts drift apart
    files:
      zone-spread.ts: |
        function zoneOf(node) {
          return node.node.metadata.labels["topology.kubernetes.io/zone"];
        }

        function preScore(pod, left, all) {
          const counts = {};
          for (const node of all) {
            const found = node.pods.filter((other) => other.metadata.labels?.app === pod.metadata.labels.app).length;
            counts[zoneOf(node)] = (counts[zoneOf(node)] ?? 0) + found;
          }
          return counts;
        }

        function score(pod, node, state) {
          return Math.max(0, 100 - 25 * state[zoneOf(node)]);
        }
