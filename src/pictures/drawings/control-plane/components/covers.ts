// What tells the learner whether a component runs, and why it does not.
import { allOf, quoting, reading } from "../../reading/clues.ts";
import { type Clue, type Cover, coverOf, type Sight } from "../../reading/sight.ts";

export const MANIFESTS = "/etc/kubernetes/manifests";

/** `text` is the path of a missing file, or a program's error. */
export interface Cause {
  readonly kind: "noManifest" | "noFile" | "stopped" | "error";
  readonly text: string;
}

interface Suspect {
  readonly name: string;
  readonly deployment: string;
  readonly node: string;
  /** Whether the Pods have come as far as this component. */
  readonly isNext: boolean;
  /** Undefined while it runs. */
  readonly cause: Cause | undefined;
}

export function stateCover(hasSeen: Sight, suspect: Suspect): Cover | undefined {
  const { name, node, isNext, cause } = suspect;
  const causes = cause === undefined ? [] : causeClues(suspect, cause);
  if (name === "kubelet")
    return coverOf(hasSeen, `ssh ${node} systemctl status kubelet`, [...kubeletClues(suspect), ...causes]);
  const clues = [
    { command: reading("pods"), shows: [/kube-apiserver-/] },
    { command: allOf("control-plane", /\b(?:ps|crictl pods)\b/), shows: ["kube-apiserver"] },
    { command: reading("pods"), shows: [name] },
    { command: allOf(/\b(?:logs|grep|pgrep)\b/, /kube-system|control-plane| -A/, name.replace("kube-", "")) },
    ...causes,
  ];
  if (!isNext || cause === undefined) return coverOf(hasSeen, "kubectl get pods -n kube-system", clues);
  const command = name === "kube-scheduler" ? "kubectl get pods -o wide" : "kubectl get replicasets";
  return coverOf(hasSeen, command, [...clues, ...undoneWorkClues(suspect)]);
}

/** The step that a component has not taken. */
function undoneWorkClues({ name, deployment }: Suspect): readonly Clue[] {
  if (name === "kube-scheduler")
    return [{ command: reading("pods"), shows: [deployment, /Pending.*(?:<none>\s*){4}|^Node:\s+<none>/m] }];
  const inDefault = /^(?!.*(?:-n|--namespace)[ =]?kube-)/;
  return [
    { command: allOf(reading("replicasets"), inDefault) },
    { command: reading("deployments"), shows: [deployment, "0 total"] },
  ];
}

function kubeletClues({ node, cause }: Suspect): readonly Clue[] {
  const onNode = [
    { command: allOf(node, /\b(?:status|is-active|journalctl|pgrep)\b/, "kubelet") },
    { command: allOf(node, /(?<!crictl )\bps\b|\blist-units\b/) },
  ];
  const silence = new RegExp(String.raw`^${node}\s+NotReady|Kubelet stopped posting`, "m");
  return cause === undefined ? onNode : [...onNode, { command: reading("nodes"), shows: [silence] }];
}

export function causeCover(hasSeen: Sight, suspect: Suspect, cause: Cause): Cover | undefined {
  return coverOf(hasSeen, causeCommand(suspect, cause), causeClues(suspect, cause));
}

function causeCommand({ name, node }: Suspect, { kind }: Cause): string {
  if (name === "kubelet") return `ssh ${node} journalctl -u kubelet -n 5`;
  return kind === "noManifest"
    ? `ssh control-plane ls ${MANIFESTS}`
    : `kubectl -n kube-system logs ${name}-control-plane`;
}

/** The argument `/` or `/root`, whose listing finds a manifest that was put aside. */
const ROOT_OR_ITS_HOME = / \/(?:root| )/;

function causeClues({ name, node }: Suspect, { kind, text }: Cause): readonly Clue[] {
  const listing = /\b(?:ls|find|tree)\b/;
  if (kind === "noManifest")
    return [
      { command: listing, shows: ["kube-apiserver.yaml"], lacks: `${name}.yaml` },
      { command: listing, shows: [`${name}.yaml`], lacks: "kube-apiserver.yaml" },
      { command: allOf(listing, ROOT_OR_ITS_HOME), shows: [`${name}.yaml`] },
    ];
  const log = name === "kubelet" ? allOf(node, "journalctl", name) : allOf("logs", name);
  if (kind === "stopped") return [{ command: log }, { command: allOf(node, name), shows: ["inactive"] }];
  return [quoting(text)];
}
