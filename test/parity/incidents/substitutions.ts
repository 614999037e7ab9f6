import type { Script } from "./script.ts";

/** Where the real cluster is not the simulated one, each with the commands that it concerns. */
const SUBSTITUTIONS: readonly (readonly [RegExp, string])[] = [
  [/start_cluster/, "Nodes are Linux namespaces, `ssh` enters them, and a script stands in for systemd."],
  [/start_cluster/, "The network's configuration has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."],
  [/start_cluster/, "The quiet hours before the ticket are left out."],
  [/start_etcd/, "etcd serves its clients without TLS, and the API server is a static Pod."],
  [/delay-kube-proxy/, "kube-proxy gets no added delay."],
];

/** The same for the stand-ins that the levels use too. */
export const STAND_INS: typeof SUBSTITUTIONS = [
  [/load_balancer/, "The cloud's load balancer is a multipath route to the workers."],
  [/example\/web-app/, "The image web-app is test/parity/verdicts/web-app.ts on Node.js."],
  [/hello-app|http-echo/, "The images hello-app and http-echo are test/parity/verdicts/web-app.ts on Node.js."],
  [/nginx:|busybox:|curl:/, "The images of nginx, BusyBox and curl have Debian's programs, and OpenBSD's nc."],
  [/outside_host/, "The server outside the cluster is nginx in a namespace behind the router."],
];

export function substitutionsIn(script: Script): readonly string[] {
  return matching([...SUBSTITUTIONS, ...STAND_INS], script);
}

export function matching(substitutions: typeof SUBSTITUTIONS, script: object): readonly string[] {
  const commands = JSON.stringify(script);
  return substitutions.filter(([pattern]) => pattern.test(commands)).map(([, text]) => text);
}
