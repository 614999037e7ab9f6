// Conditions that distinguish a real repair from a workaround that covers only the Pods and addresses that the learner
// could see.
import type { World } from "@workbook/engine";
import { farPod } from "./network-pods.ts";
import { fork } from "../fork.ts";
import type { Condition } from "../goals.ts";
import { type Fact, phrase } from "../../model/phrase.ts";

function subnetOf(node: string): string {
  return `10.244.${Number(node.replace("worker-", "")) - 1}`;
}

/** Adds the namespace `far` to a node `worker-N`, at the last address of its Pod CIDR. */
export function farPodOn(node: string): string {
  return farPod(node, subnetOf(node));
}

/** A ping between the last addresses of two nodes' Pod CIDRs gets a reply, and no address is translated. */
export function routedBetween(reason: string, from: string, to: string): Condition {
  const ping = `ssh ${from} ip netns exec far ping -c 1 -W 1 ${subnetOf(to)}.254`;
  const steps = [farPodOn(from), farPodOn(to), ping].map((command) => ({ command }));
  const inWorld = (world: World): Fact | undefined => {
    const { outputs, lines } = fork(world, steps);
    const description = phrase("ping-between-nodes", {
      source: `${subnetOf(from)}.254`,
      from,
      destination: `${subnetOf(to)}.254`,
      to,
    });
    if (outputs.at(-1)?.exitCode !== 0) return phrase("ping-unanswered", { ping: description });
    return lines.some(({ facts }) => facts?.["decision"] === "translated")
      ? phrase("ping-masqueraded", { ping: description })
      : undefined;
  };
  return { reason, inWorld };
}
