/** Strokes in a square of 16 around the origin. */
export const ICONS = {
  good: "M-5 0-1.5 4 5-4",
  bad: "M-4-4 4 4M4-4-4 4",
  wait: "M-2.5-4v8M2.5-4v8",
  power: "M0-7v7M-4-4.5a6 6 0 1 0 8 0",
  users: "M0-7a3 3 0 1 0 .01 0ZM-6 7a6 5.5 0 0 1 12 0",
  host: "M-7-6.5H7v5H-7ZM-7 1.5H7v5H-7Z",
  etcd: "M-6-4.5a6 2.5 0 1 0 12 0a6 2.5 0 1 0-12 0v9a6 2.5 0 0 0 12 0v-9",
  "kube-apiserver": "M-7-3H6L3-6M7 3H-6L-3 6",
  "kube-controller-manager": "M5.5-2.5A6 6 0 1 0 5.5 2.5M6.5-7v4.5H2",
  "kube-scheduler": "M-7 0h4L3-5h4M-3 0 3 5h4M4.5-7.5 7-5 4.5-2.5",
  kubelet: "M0-7.5 6.5-4v8L0 7.5-6.5 4v-8ZM-6.5-4 0-.5 6.5-4M0-.5v8",
  "kube-proxy": "M0-7V7M0-1Q-6 0-6 7M0-1Q6 0 6 7",
} as const;
