// crictl pods and crictl ps. Follows kubernetes-sigs/cri-tools cmd/crictl/container.go, sandbox.go.
// Not modeled: filters by image and ID, and any format but the table and `ps -o json`.
import type { Millis } from "../../../foundations/kernel/process.ts";
import { get, values } from "../../../foundations/kernel/sorted-map.ts";
import type { Options } from "../../../foundations/posix/options.ts";
import { goRegexp } from "../../../foundations/formats/regexp/go-regexp.ts";
import { joinLines, notSimulated, type ToolResult, stdoutResult } from "../../../foundations/posix/tool.ts";
import { fatal, flagsOf } from "./calls.ts";
import { ageOf, truncateId, table } from "./table.ts";
import type { ContainerView, SandboxView } from "../cri.ts";
import type { RuntimeState } from "../../state.ts";
import { FLAGS } from "./flags.ts";
import { containerLabelsOf, listedContainer, sandboxLabelsOf } from "./messages.ts";

/** `pods [-q] [--name REGEX] [--namespace REGEX] [--label KEY=VALUE] [-s ready|notready] [-l] [-n COUNT]`. */
export function pods(words: readonly string[], state: RuntimeState, now: Millis): ToolResult {
  const options = flagsOf(FLAGS.pods, words, 0);
  const stateFilter = options.value("s")?.toLowerCase();
  if (stateFilter !== undefined && stateFilter !== "ready" && stateFilter !== "notready")
    return fatal("listing pod sandboxes: --state should be ready or notready");
  const refusal = refusedLabel(options, "pods");
  if (refusal !== undefined) return refusal;
  const views = values(state.sandboxes)
    .filter((sandbox) => hasLabels(options, sandboxLabelsOf(sandbox)))
    .map((sandbox) => sandbox.view)
    .filter((pod) => ignoresState(options) || stateFilter === undefined || pod.state === stateFilter);
  return printList(options, "pods", {
    views,
    namespaceOf: (pod) => pod.namespace,
    heads: ["POD ID", "CREATED", "STATE", "NAME", "NAMESPACE", "ATTEMPT", "RUNTIME"],
    rowOf: (pod) => podRow(pod, idFormatter(options), now),
  });
}

function podRow(pod: SandboxView, id: (id: string) => string, now: Millis): readonly string[] {
  const state = pod.state === "ready" ? "Ready" : "NotReady";
  return [id(pod.id), ageOf(now - pod.createdAt), state, pod.name, pod.namespace, String(pod.attempt), "(default)"];
}

const STATES = { created: "Created", running: "Running", exited: "Exited" } as const;

/** `ps [-aq] [--name REGEX] [--namespace REGEX] [-p POD] [-s created|running|exited|unknown] [-l] [-n COUNT] [-o json]`: lists running containers by default. */
export function containers(words: readonly string[], state: RuntimeState, now: Millis): ToolResult {
  const options = flagsOf(FLAGS.ps, words, 0);
  const stateFilter = options.value("s")?.toLowerCase() ?? (options.has("a") ? undefined : "running");
  if (stateFilter !== undefined && stateFilter !== "unknown" && !Object.hasOwn(STATES, stateFilter))
    return fatal("listing containers: --state should be one of created, running, exited or unknown");
  const refusal = refusedLabel(options, "ps");
  if (refusal !== undefined) return refusal;
  const format = options.value("o") ?? "table";
  if (format !== "table" && format !== "json") return notSimulated("crictl", `ps -o ${format}`);
  const podOf = (view: ContainerView): SandboxView | undefined => get(state.sandboxes, view.sandbox)?.view;
  const views = values(state.containers)
    .filter((container) =>
      hasLabels(options, containerLabelsOf(container, get(state.sandboxes, container.view.sandbox))),
    )
    .map((container) => container.view)
    .filter((view) => ignoresState(options) || stateFilter === undefined || view.state === stateFilter)
    .filter((view) => view.sandbox.startsWith(options.value("p") ?? ""));
  return printList(options, "ps", {
    views,
    namespaceOf: (view) => podOf(view)?.namespace ?? "",
    heads: ["CONTAINER", "IMAGE", "CREATED", "STATE", "NAME", "ATTEMPT", "POD ID", "POD", "NAMESPACE"],
    rowOf: (view) => {
      const id = idFormatter(options);
      const pod = podOf(view);
      const cells = [id(view.id), id(view.imageId), ageOf(now - view.createdAt), STATES[view.state], view.name];
      return [...cells, String(view.attempt), id(view.sandbox), pod?.name ?? "", pod?.namespace ?? ""];
    },
    print: format === "json" ? (found) => containersAsJson(found, state) : undefined,
  });
}

function containersAsJson(views: readonly ContainerView[], state: RuntimeState): string {
  const found = views.flatMap(({ id }) => get(state.containers, id) ?? []);
  return `${JSON.stringify({ containers: found.map((container) => listedContainer(state, container)) }, null, 2)}\n`;
}

function refusedLabel(options: Options, command: string): ToolResult | undefined {
  const malformed = options.values("label").find((label) => !/^[^=,]+=[^=,]*$/.test(label));
  return malformed === undefined ? undefined : notSimulated("crictl", `${command} --label ${malformed}`);
}

function hasLabels(options: Options, labels: Readonly<Record<string, string>>): boolean {
  const pairs = Object.entries(labels).map(([key, value]) => `${key}=${value}`);
  return options.values("label").every((label) => pairs.includes(label));
}

/** With -l or -n the state does not count. */
function ignoresState(options: Options): boolean {
  return options.has("l") || options.has("n");
}

function idFormatter(options: Options): (id: string) => string {
  return options.has("no-trunc") ? (id) => id.replace(/^.*@/, "") : truncateId;
}

interface List<View> {
  readonly views: readonly View[];
  readonly namespaceOf: (view: View) => string;
  readonly heads: readonly string[];
  readonly rowOf: (view: View) => readonly string[];
  /** Takes the place of the table, and of `-q`. */
  readonly print?: ((views: readonly View[]) => string) | undefined;
}

/** The newest first. */
function printList<View extends { readonly id: string; readonly name: string; readonly createdAt: Millis }>(
  options: Options,
  command: string,
  { views, namespaceOf, heads, rowOf, print }: List<View>,
): ToolResult {
  if (options.unknown !== undefined) return notSimulated("crictl", `${command} ${options.unknown}`);
  const name = goRegexp.compile(options.value("name") ?? "");
  const namespace = goRegexp.compile(options.value("namespace") ?? "");
  if ("problem" in name) return fatal(name.problem);
  if ("problem" in namespace) return fatal(namespace.problem);
  const count = options.has("l") ? 1 : Number(options.value("n") ?? 0) || views.length;
  const found = views
    .filter((view) => name.find(view.name, 0) !== undefined && namespace.find(namespaceOf(view), 0) !== undefined)
    .toSorted((a, b) => b.createdAt - a.createdAt)
    .slice(0, count);
  if (print !== undefined) return stdoutResult(print(found));
  return stdoutResult(options.has("q") ? joinLines(found.map(({ id }) => id)) : table([heads, ...found.map(rowOf)]));
}
