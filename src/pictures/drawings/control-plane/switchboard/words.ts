import { gatesText } from "../../../text/gates.ts";
import { switchboardText } from "../../../text/switchboard.ts";
import type { Component } from "./components.ts";
import { countTurns } from "./goals.ts";
import { workerOf } from "./layout.ts";
import type { DrawnComponent, Switchboard } from "./model.ts";

const WORDS: Readonly<Record<Component, () => readonly [name: string, job: string]>> = {
  "kube-apiserver": () => [gatesText.apiServer(), ""],
  etcd: () => ["etcd", switchboardText.stores()],
  "kube-controller-manager": () => [switchboardText.controllerManager(), switchboardText.reconciles()],
  "kube-scheduler": () => [gatesText.scheduler(), switchboardText.schedules()],
  kubelet: () => ["kubelet", switchboardText.runs()],
  "kube-proxy": () => ["kube-proxy", switchboardText.routes()],
};

export function captionOf({
  name,
  state,
}: Pick<DrawnComponent, "name" | "state">): readonly [name: string, note: string] {
  const [title, job] = WORDS[name]();
  const notes = { up: job, unknown: job, down: gatesText.stopped(), due: switchboardText.due() };
  return [title, notes[state]];
}

export function describe(board: Switchboard): string {
  const { components, pods, routes, service, workers, show, links, hidesCpus, address, turns } = board;
  return [
    ...components.map(
      (one) =>
        (one.name === "kubelet" ? `${workerOf(board, one)?.name ?? "control-plane"} ` : "") +
        captionOf(one).join(": ") +
        (one.state === "unknown" ? "?" : ""),
    ),
    ...links.flatMap(({ name, state }) => (state === "present" ? name : [])),
    ...(board.isRuntimeStopped ? [`containerd: ${gatesText.stopped()}`] : []),
    ...pods.map(({ name, node = switchboardText.noNode(), status, stage }) =>
      [name, node, status, ...(stage === "dead" ? [switchboardText.dead()] : [])].join(", "),
    ),
    ...(pods.length === 0 ? [switchboardText.missing()] : []),
    ...(show === "workers" && !hidesCpus
      ? workers.map(
          ({ name, cpus, isReady }) => `${name}: ${cpus.taken}/${cpus.total} CPU${isReady ? "" : ", NotReady"}`,
        )
      : []),
    ...(address === undefined ? [] : [`ClusterIP ${address}`]),
    ...(turns === undefined ? [] : [countTurns(turns)]),
    ...(routes === undefined ? [] : [`${gatesText.users()}: ${switchboardText[service]()}`]),
  ].join("; ");
}
