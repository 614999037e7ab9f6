/**
 * `WEBERNETES=DIR npm run bench -- webernetes`: the CPU time of a Deployment until all its Pods are ready, here and in the peer of
 * `beside.ts`. Each run is a new process, as a page or a grade is, and the two take turns.
 */
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { bundlePeer } from "./beside.ts";
import { nodesFor } from "./cluster.ts";
import { median, runsOr } from "./measure.ts";

export function coldRatioLines(): readonly string[] {
  const directory = process.env["WEBERNETES"];
  if (directory === undefined) return ["webernetes: WEBERNETES is not set, see test/bench/beside.ts"];
  const bundle = bundlePeer(directory);
  return [100, 1000].map((pods) => {
    const runs = Array.from({ length: runsOr(3) }, () => ({ own: cpuMillis(pods), peer: cpuMillis(pods, bundle) }));
    const own = median(runs.map((run) => run.own));
    const peer = median(runs.map((run) => run.peer));
    return `${pods} Pods: ${own.toFixed(0)} ms here, ${peer.toFixed(0)} ms in webernetes: ${(peer / own).toFixed(1)} times as fast`;
  });
}

function cpuMillis(pods: number, ...bundle: readonly string[]): number {
  const args = [join(import.meta.dirname, "cold-deployment.ts"), String(pods), String(nodesFor(pods)), ...bundle];
  return Number(execFileSync(process.execPath, args, { encoding: "utf8", stdio: ["ignore", "pipe", "ignore"] }));
}
