import { matching, STAND_INS } from "../incidents/substitutions.ts";
import type { Play, Script } from "./script.ts";

/** Where the real cluster is not the simulated one, each with the commands that it concerns. */
const SUBSTITUTIONS: readonly (readonly [RegExp, string])[] = [
  [/start_(?:machine|node)/, "Machines are Linux namespaces, `ssh` enters them, and a script stands in for systemd."],
  [/start_control_plane/, "The control plane, kube-proxy and CoreDNS are plain processes."],
  [/start_node/, "The default network has `ipMasq: false`, so only the chain IP-MASQ-AGENT masquerades."],
  [/start_node/, "The set-up's waits, and the one before the checks, go on until the Pods have started."],
  [/start_etcd/, "etcd serves its clients without TLS, its messages get no added delay, and etcd-1 leads at first."],
  [/etcdctl.*--endpoints/, "ETCDCTL_ENDPOINTS names all members, and is unset for a command with `--endpoints`."],
  [/crictl/, "crictl is a script that asks containerd."],
  [/etcdutl/, "etcdutl is etcdctl 3.4."],
  [/bakery-shop/, "The bakery's scripts run on Debian's BusyBox, with `timeout` in place of `wget -T`."],
  [/traefik\/whoami/, "The image whoami is nginx."],
  [/ingress_controller/, "The Ingress controller is Traefik, with `strictPrefixMatching`."],
  [/lag_kube_proxy/, "A TCP proxy delays the API server's responses to kube-proxy."],
];

export function substitutionsIn(
  script: Script,
  { substitutions = [], seconds, undo, during }: Play,
): readonly string[] {
  return [
    ...matching([...SUBSTITUTIONS, ...STAND_INS], script),
    ...(undo === undefined ? [] : [`Between two answers: ${undo.join("; ")}`]),
    ...(during === undefined ? [] : [`Before the checks: ${during.join("; ")}`]),
    ...(seconds === undefined ? [] : [`The checks wait ${seconds} s.`]),
    ...substitutions.map(({ text, with: other = "", because }) =>
      text === undefined ? because : `\`${text}\` becomes \`${other}\`: ${because}`,
    ),
  ];
}
