import { trace, type World } from "@workbook/engine";
import { hasSeen } from "../../../checks/has-seen.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import { nodeReadyStatus } from "../../../authoring/node-loss.ts";
import { areReady, startsIn } from "../../../checks/pod-lines.ts";
import type { Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { printedBy } from "../../../authoring/small-world.ts";
import { fork } from "../../../checks/fork.ts";
import { phrase } from "../../../model/phrase.ts";

const NODE = "worker-2";
const GRUB_DEFAULTS = "/etc/default/grub";
const GRUB_CONFIG = "/boot/grub/grub.cfg";

export const code: LabCode = {
  checks: {
    read: atTheEnd(hasSeen("read", /configured to not run on a host using cgroup v1/)),
    ready: atTheEnd(({ world }) => checkNodeStaysReady(world)),
    untouched: atTheEnd(checkShopUntouched),
  },
  diagnoses: [
    {
      reason: "ready/not-booted",
      checks: ["ready"],
      fits: ({ world }, { reason }) =>
        reason === "ready" && !selectsCgroupV1(world, GRUB_CONFIG) && selectsCgroupV1(world, "/proc/cmdline"),
    },
    {
      reason: "ready/not-in-menu",
      checks: ["ready"],
      fits: ({ world }) => !selectsCgroupV1(world, GRUB_DEFAULTS) && selectsCgroupV1(world, GRUB_CONFIG),
    },
  ],
};

function checkNodeStaysReady(world: World): Failure | undefined {
  const ready = nodeReadyStatus(world, NODE) ?? phrase("gone");
  if (ready !== "True") return { kind: "failed", reason: "ready", facts: { ready }, object: `node/${NODE}` };
  if (!selectsCgroupV1(world, GRUB_DEFAULTS) && !selectsCgroupV1(world, GRUB_CONFIG)) return undefined;
  // The boot settings still mention cgroup v1, so only a reboot shows whether the fix lasts.
  if (!kubeletStartsAfter(world, "reboot")) return nodeFailure("ready/until-reboot");
  return kubeletStartsAfter(world, "update-grub; reboot") ? undefined : nodeFailure("ready/temporary");
}

function nodeFailure(reason: string): Failure {
  return { kind: "failed", reason, facts: {}, object: `node/${NODE}` };
}

function kubeletStartsAfter(world: World, line: string): boolean {
  const rebooted = fork(world, [`ssh ${NODE} '${line}'`, "sleep 15"]).world;
  return printedBy(rebooted, `ssh ${NODE} systemctl is-active kubelet`).trim() === "active";
}

/** The shop's container must be ready and must never have restarted. */
function checkShopUntouched({ world }: Evidence): Failure | undefined {
  const isSame = areReady(world, "shop", 1) && startsIn(trace(world), "shop").length === 1;
  return isSame ? undefined : { kind: "failed", reason: "untouched", facts: {}, object: "deployment/shop" };
}

function selectsCgroupV1(world: World, path: string): boolean {
  return printedBy(world, `ssh ${NODE} cat ${path}`).includes("unified_cgroup_hierarchy=0");
}
