/** The scenarios of data/scheduler: the pure scheduling cycle, step by step, against what kube-scheduler decided and scored. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { type Cases, difference, type ParityCase } from "../parity-case.ts";
import { type Leftover, type Scenario, SchedulerTestCluster } from "./scheduler-cluster.ts";

/** The scenarios were recorded in sequence on one cluster, so each inherits the terminating Pods of earlier ones. */
export const cases: Cases = (directory) => {
  let leftovers: readonly Leftover[] = [];
  const files = readdirSync(directory).filter((file) => file.endsWith(".json"));
  return files.toSorted().map((file): ParityCase => {
    const scenario = JSON.parse(readFileSync(join(directory, file), "utf8")) as Scenario;
    const namespace = `e${file.slice(0, file.indexOf("-"))}`;
    const compare = (): string | undefined => {
      const cluster = new SchedulerTestCluster(namespace, scenario, leftovers);
      const found = compareScenario(cluster, scenario);
      // The recording does not show when the leftover Pods disappeared, so a run without them also counts.
      const isClean =
        found !== undefined &&
        leftovers.length > 0 &&
        compareScenario(new SchedulerTestCluster(namespace, scenario), scenario) === undefined;
      leftovers = cluster.leftovers();
      return isClean ? undefined : found;
    };
    return { name: file.replace(/\.json$/, ""), compare };
  });
};

function compareScenario(cluster: SchedulerTestCluster, scenario: Scenario): string | undefined {
  for (const step of scenario.steps) {
    const mismatch = cluster.play(step);
    if (mismatch !== undefined) return mismatch;
  }
  return (
    cluster.settle() ??
    compareScores(cluster, scenario) ??
    compareEvents(cluster, scenario) ??
    compareFinal(cluster, scenario)
  );
}

/** For each pod with scores on record: the same nodes, the same plugins, the same weighted scores. */
function compareScores(cluster: SchedulerTestCluster, { scores }: Scenario): string | undefined {
  for (const [key, recorded] of Object.entries(scores)) {
    const actual = cluster.scores.get(key);
    if (actual === undefined) return `scores of ${key}: expected some, got none`;
    const found = difference(recorded, actual, `scores of ${key}`);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Every recorded scheduler Event must occur here too. Extra Events are allowed, because they depend on retries. */
function compareEvents(cluster: SchedulerTestCluster, { events }: Scenario): string | undefined {
  for (const event of events) {
    if (event.component !== "default-scheduler") continue;
    const line = `${event.type} ${event.reason} ${event.obj}: ${mask(event.message)}`;
    if (!cluster.events.includes(line))
      return `events: expected ${JSON.stringify(line)}, got ${JSON.stringify(cluster.events)}`;
  }
  return undefined;
}

/** The uid of the preemptor differs from run to run. */
function mask(message: string): string {
  return message.replace(/Preempted by pod \S+ on/, "Preempted by pod UID on");
}

function compareFinal(cluster: SchedulerTestCluster, { finalPods }: Scenario): string | undefined {
  for (const { name, node, conditions } of finalPods) {
    const actual = cluster.podNamed(name);
    if (actual === undefined) continue;
    const nodeName = actual.spec.nodeName ?? "";
    if (nodeName !== (node ?? ""))
      return `final pod ${name}: expected node ${node ?? "none"}, got ${nodeName === "" ? "none" : nodeName}`;
    // The message may be stale, because a change that cannot help a Pod triggers no retry.
    const message = conditions?.find(({ type, status }) => type === "PodScheduled" && status === "False")?.message;
    const wasReported =
      message === undefined || cluster.events.includes(`Warning FailedScheduling Pod/${name}: ${message}`);
    if (!wasReported) return difference(message, cluster.messages.get(name)?.at(-1), `final message of ${name}`);
  }
  return undefined;
}
