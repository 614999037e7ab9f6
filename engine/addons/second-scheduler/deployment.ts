// Follows https://kubernetes.io/docs/tasks/extend-kubernetes/configure-multiple-schedulers/: a second scheduler whose configuration is a ConfigMap.
import { gapNote } from "../../foundations/kernel/not-simulated.ts";
import type { ConfigMap } from "../../api/generated/stored.ts";
import type { StoredObject } from "../../api/object.ts";
import { parseYaml } from "../../api/yaml/yaml.ts";
import { type Informer, isFor, openInformer, receive } from "../../api-client/informer.ts";
import { callerOf } from "../../control-plane/controllers/library/connection.ts";
import type { Address, Birth, Effect, Outcome, Process } from "../../foundations/kernel/process.ts";
import { get } from "../../foundations/kernel/sorted-map.ts";
import { readConfiguration } from "../../control-plane/scheduler/configuration.ts";
import type { PluginSource, SchedulerSettings } from "../../control-plane/scheduler/profile.ts";
import { serviceAccountManifests, type Manifest } from "../install.ts";
import { NAME } from "./second-scheduler.ts";
import { TARGET_LOAD_PACKING } from "./target-load-packing.ts";

const CONFIG_MAP = { name: "my-scheduler-config", namespace: "kube-system" } as const;
const CONFIG_FILE = "my-scheduler-config.yaml";

/** The example from the documentation page above. */
export function schedulerManifests(): readonly Manifest[] {
  return [
    ...serviceAccountManifests(NAME, [
      ["get,list,watch", "", "configmaps"],
      ["get,list", "metrics.k8s.io", "nodes"],
    ]),
    {
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: { ...CONFIG_MAP },
      data: {
        [CONFIG_FILE]: `apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles:
  - schedulerName: my-scheduler
leaderElection:
  leaderElect: false
`,
      },
    } as Manifest,
  ];
}

interface DeploymentState {
  readonly server: Address;
  readonly informer: Informer<ConfigMap>;
}

/** Restarts the scheduler whenever its configuration changes, like a rollout of its Deployment. */
export const schedulerDeployment: Process<DeploymentState, unknown> = {
  name: `${NAME}-deployment`,
  start: ({ settings }: Birth): Outcome<DeploymentState> => {
    const { server } = settings as { readonly server: Address };
    const source = {
      resource: { group: "", version: "v1", plural: "configmaps" },
      server,
      caller: callerOf(NAME),
      id: 1,
      namespace: CONFIG_MAP.namespace,
      fieldSelector: `metadata.name=${CONFIG_MAP.name}`,
    };
    const opened = openInformer<ConfigMap>(source);
    return { state: { server, informer: opened.informer }, effects: opened.effects };
  },
  step: (state, message, { now }) => {
    if (!isFor(state.informer as Informer<StoredObject>, message)) return { state, effects: [] };
    const update = receive(state.informer, message, now);
    const next = { ...state, informer: update.informer };
    if (update.changes.length === 0) return { state: next, effects: update.effects };
    const map = get(next.informer.items, `${CONFIG_MAP.namespace}/${CONFIG_MAP.name}`);
    return { state: next, effects: [...update.effects, ...rollOut(map, state.server)] };
  },
};

const STOP: Effect = { kind: "service", name: NAME, to: "stopped" };

/** Without a configuration that it can read, the scheduler does not run. */
function rollOut(map: ConfigMap | undefined, server: Address): readonly Effect[] {
  const data = map?.data ?? {};
  const sources = Object.entries(data).flatMap(([file, text]): readonly PluginSource[] =>
    file.endsWith(".ts") ? [{ name: file.slice(0, -".ts".length), text }] : [],
  );
  const result = parseConfiguration(data[CONFIG_FILE] ?? "", sources);
  if (typeof result === "string")
    return [STOP, { kind: "note", note: { reason: "PolicyRefused", facts: { message: result } } }];
  const settings: SchedulerSettings = { server, sources, ...result.settings };
  const notes = result.notSimulated.map((what) => gapNote({ command: "kube-scheduler", what }));
  return [STOP, ...notes, { kind: "spawn", address: `control-plane/${NAME}`, program: NAME, settings }];
}

interface ParsedConfiguration {
  readonly settings: Pick<SchedulerSettings, "profiles" | "percentageOfNodesToScore">;
  readonly notSimulated: readonly string[];
}

/** A single instance needs no leader election, so this field causes no warning. */
const IGNORED_FIELD = "leaderElection";

function parseConfiguration(text: string, sources: readonly PluginSource[]): ParsedConfiguration | string {
  const parsed = parseYaml(text);
  if (parsed.kind === "error") return parsed.error.message;
  const names = [TARGET_LOAD_PACKING, ...sources.map(({ name }) => name)];
  const result = readConfiguration(parsed.documents[0]?.value, names);
  if (result.kind === "problem") return result.message;
  const { profiles, percentageOfNodesToScore, notSimulated } = result;
  return {
    settings: { profiles, percentageOfNodesToScore },
    notSimulated: notSimulated.filter((path) => path !== IGNORED_FIELD),
  };
}
