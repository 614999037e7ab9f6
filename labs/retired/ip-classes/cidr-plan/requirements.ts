/** What the plan needs room for, and the networks that it must avoid. The checks and the page's picture share it. */
export const CIDR_PLAN = {
  nodes: 200,
  pods: 110,
  services: 2000,
  networks: { office: "10.0.0.0/16", vpn: "172.16.0.0/16" },
} as const;
