// The drill's events, judged by the rules of labs/kinds/drill/events.ts. `node-loss` is stricter, and allows no late loss.
// Nothing delays kube-proxy or the scheduler on purpose.
import { execFileSync } from "node:child_process";
import { lastLossOf, startTraffic, type Traffic } from "../traffic.ts";
import {
  areReady,
  handIn,
  isReady,
  type Play,
  replacesPods,
  restartsIn,
  settle,
  sleep,
  stopwatch,
  type Trial,
  until,
  urlOf,
} from "../trial.ts";

const REPLICAS = 2;
const RELEASE = "kubectl set image deployment/web web=registry.example.com";

/** The runs of `node-loss` in one round wait here, and share one power cut. */
export const awaitingPowerCut: (() => void)[] = [];

export function cutPower(): void {
  execFileSync("ip", ["-n", "top", "link", "set", "v-worker-1", "down"]);
  process.kill(Number(process.env["VICTIM_PID"]), "SIGKILL");
  for (const resume of awaitingPowerCut) resume();
}

export const DRILL_PLAYS: Readonly<Record<string, Play>> = {
  async rollout(trial) {
    const stop = await underTraffic(trial);
    const isDone = await replacesPods(trial, `${RELEASE}/web:2`, 180);
    const traffic = await stop();
    return { survived: isDone && traffic.lost === 0, isDone, traffic };
  },

  async "bad-release"(trial) {
    const stop = await underTraffic(trial);
    await trial.shell(`${RELEASE}/broken:2`);
    await sleep(70);
    const traffic = await stop();
    return { survived: traffic.lostDuring.reduce((sum, [from, to]) => sum + to - from, 0) <= 6, traffic };
  },

  async drain(trial) {
    const stop = await underTraffic(trial);
    const blocked = await trial.shell(`for node in worker-{1..3}; do
      kubectl drain $node --ignore-daemonsets --timeout=180s >&2 || echo $node
      kubectl uncordon $node >&2
    done`);
    const isDone = blocked === "" && (await until(() => areReady(trial, REPLICAS), 120));
    const traffic = await stop();
    return { survived: isDone && traffic.lost === 0, isDone, evictions: trial.deleted.length, traffic };
  },

  async "node-loss"(trial) {
    const url = await install(trial);
    const nodes = trial.pods().map(({ spec }) => spec.nodeName);
    if (!nodes.includes("worker-1")) throw new Error("No replica is on worker-1, which loses power.");
    await new Promise<void>((resolve) => awaitingPowerCut.push(resolve));
    const stop = startTraffic(trial, { url, perSecond: 4 });
    const elapsed = stopwatch();
    await sleep(75);
    const isReplaced = await until(
      () => trial.pods().filter((pod) => isReady(pod) && pod.spec.nodeName !== "worker-1").length === REPLICAS,
      600,
    );
    const seconds = elapsed();
    const traffic = await stop();
    return { survived: isReplaced && lastLossOf(traffic) <= 70, nodes, isReplaced, seconds, traffic };
  },

  async "slow-start"(trial) {
    await install(trial);
    await trial.shell(`${RELEASE}/slow:2`);
    const hasStarted = (): boolean =>
      trial.pods().some((pod) => isReady(pod) && pod.spec.containers[0]?.image?.includes("slow"));
    await until(() => hasStarted() || restartsIn(trial) >= 2, 300);
    return { survived: hasStarted(), restarts: restartsIn(trial) };
  },
};

async function install(trial: Trial): Promise<string> {
  await handIn(trial);
  await settle(trial, REPLICAS);
  return urlOf(trial, "web");
}

async function underTraffic(trial: Trial): Promise<() => Promise<Traffic>> {
  return startTraffic(trial, { url: await install(trial), perSecond: 20 });
}
