// With the option `splits`: how many requests reach each of several named Pods, directors or links.
import type { World } from "@workbook/engine";
import { backendOf, type PictureOptions, sendTraffic } from "@workbook/labs";
import type { PictureRun } from "../../contract.ts";
import { linesOf, outputOf, replyTo, worldAfter } from "../../reading/commands.ts";
import { groupOf, socketsOf } from "../../reading/groups.ts";
import { findObject } from "../../reading/lookup.ts";
import type { Server, SplitContent } from "./model.ts";

type Options = PictureOptions["shares"];
type Split = NonNullable<Options["splits"]>[number];
type Sent = ReturnType<typeof sendTraffic>[number];

/** The first split that goes wrong, or else the last. */
export function splitIn({ world, sight }: PictureRun, options: Options): SplitContent | undefined {
  const { splits = [], health } = options;
  const worlds = splits.map(({ after }) => worldAfter(world, after));
  const all = splits.map((split, index) => trySplit(worlds[index] ?? world, split, options));
  const shown = all.find(({ isGood }) => !isGood) ?? all.at(-1);
  if (shown === undefined) return undefined;
  const cover = shown === all[0] && shown.failed > 0 ? sight.coverOf("directors") : undefined;
  const later = worlds[all.indexOf(shown)] ?? world;
  const isChanged = health !== undefined && splits[all.indexOf(shown)]?.after !== undefined;
  const servers = shown.servers.map((server) => ({
    ...server,
    cover,
    change: isChanged ? changeOf(world, later, server.name, health) : undefined,
  }));
  return { ...shown, servers, results: all.map(({ isGood }) => isGood) };
}

function changeOf(before: World, after: World, name: string, path: string): Server["change"] {
  const isHealthyNow = isHealthy(after, name, path);
  if (isHealthyNow === isHealthy(before, name, path)) return undefined;
  return isHealthyNow ? "recovered" : "failed";
}

function isHealthy(world: World, name: string, path: string): boolean {
  const [port] = socketsOf(world, findObject(world, "pods", name, "default"));
  return replyTo(world, `kubectl get --raw /api/v1/namespaces/default/pods/${name}:${port}/proxy${path}`).hasPassed;
}

/** The hosts are on the node from which the requests are sent. */
function inHost(host: string, line: string, { command }: Options): string {
  return `${/^ssh \S+/.exec(command)?.[0] ?? ""} ip netns exec ${host} ${line}`;
}

function stateOf(world: World, name: string, options: Options): Pick<Server, "kind" | "isDown" | "address"> {
  const { among: kind = "pods" } = options;
  if (kind === "pods") return { kind, isDown: findObject(world, "pods", name, "default") === undefined };
  if (kind === "links") return { kind, isDown: false };
  const link = outputOf(world, inHost(name, "ip -br addr show eth0", options));
  return { kind, isDown: link.includes("DOWN"), address: /[\d.]+(?=\/)/.exec(link)?.[0] };
}

function wentTo(sent: Sent, name: string, kind: Server["kind"]): boolean {
  if (kind === "pods") return backendOf(sent) === name;
  return sent.packets.some(({ at, device, step, flags }) =>
    kind === "links" ? device === name && step === "out" && flags === "S" : at === name,
  );
}

/** The statuses 502 to 504 may be the proxy's own. */
function isErrorOf(sent: Sent, pod: string): boolean {
  return backendOf(sent) === pod && /returned error: (?!50[2-4])/.test(sent.text);
}

function trySplit(world: World, split: Split, options: Options): Omit<SplitContent, "results"> {
  const { command = options.command, count, label = "", wanted } = split;
  const sent = sendTraffic(
    world,
    Array.from({ length: count }, () => command),
  );
  const failures = sent.filter(({ isSuccess }) => !isSuccess);
  const names = new Set(options.splits?.flatMap((one) => Object.keys(one.wanted)));
  const servers = [...names]
    .map((name): Server => {
      const state = stateOf(world, name, options);
      // A director that is down sees nothing, so its requests are those that have reached no director.
      const isLostAt = (one: Sent): boolean =>
        state.kind === "directors" && state.isDown && ![...names].some((other) => wentTo(one, other, state.kind));
      const requests = sent.filter((one) => wentTo(one, name, state.kind) || isLostAt(one)).length;
      const goal = wanted[name] ?? 0;
      const isGood = goal === "some" ? requests > 0 : requests === goal;
      const isFailing = failures.length > 0 && failures.every((one) => isErrorOf(one, name));
      return { ...state, name, requests, wanted: goal, isFailing, isGood };
    })
    .filter(({ name, requests }) => name in wanted || requests > 0);
  const { proxy: name, service = "" } = options;
  const proxy =
    name === undefined ? undefined : groupOf(world, { name }).pods.findLast(({ state }) => state !== "stopping");
  const [response = ""] = linesOf(failures[0]?.text ?? "");
  const crash = name !== undefined && proxy?.state === "failing" ? startErrorOf(world, name) : undefined;
  return {
    balancer: name ?? service,
    proxy,
    label,
    count,
    servers,
    failed: failures.length,
    error:
      crash ??
      response.replace(/^nc: (?:.*: )?|^curl: \(\d+\) | after \d+ m.*/g, "").replace(/.*returned error:/, "HTTP"),
    isGood: failures.length === 0 && servers.every(({ isGood }) => isGood),
  };
}

/** Why nginx or HAProxy refuses its configuration, without the time, the process ID and the file's directory. */
function startErrorOf(world: World, proxy: string): string | undefined {
  const [log] = sendTraffic(world, [`kubectl logs deployment/${proxy}`]);
  return /\[(?:emerg|ALERT)\][\s\d#():]*(.*)/.exec(log?.text ?? "")?.[1]?.replace(/\/(?:etc|usr)\/\S*\//, "");
}
