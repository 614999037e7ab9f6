import type { Mistake } from "../../../verify/mistake.ts";
import { triesOf, wrong } from "../../../verify/variants.ts";
import { BOOT_V2, READ, solution } from "./solution.ts";

const { typed } = triesOf(solution);
const [EDIT, MENU, REBOOT] = BOOT_V2;

/** Wrong answers that people give, each with the check that must refuse it and the words that they must read. */
export const mistakes: readonly Mistake[] = [
  wrong(typed("unread", "repairs it without a look at the reason", BOOT_V2), "read"),
  wrong(typed("only-nodes", "looks at the node from outside", ["kubectl describe node worker-2", ...BOOT_V2]), "read"),
  wrong(typed("nothing", "only looks", ["kubectl get nodes", READ]), "ready"),
  wrong(typed("restarted", "starts the kubelet again", [READ, "ssh worker-2 systemctl restart kubelet"]), "ready"),
  wrong(typed("rebooted", "starts the machine again", [READ, REBOOT]), "ready"),
  wrong(typed("settings-only", "changes the settings only", [READ, EDIT, REBOOT]), "ready/not-in-menu"),
  wrong(
    typed("menu-only", "does not boot", [READ, EDIT, MENU, "ssh worker-2 systemctl restart kubelet"]),
    "ready/not-booted",
  ),
  wrong(
    typed("told-to-fail", "the switch in the wrong position", [
      READ,
      `ssh worker-2 "echo 'failCgroupV1: true' >> /var/lib/kubelet/config.yaml; systemctl restart kubelet"`,
    ]),
    "ready",
  ),
  wrong(typed("deleted", "deletes the node", [READ, "kubectl delete node worker-2"]), "ready"),
  wrong(typed("all-rebooted", "boots every machine", [READ, ...BOOT_V2, "ssh worker-1 reboot"]), "untouched"),
  wrong(
    typed("generated-file", "edits the generated menu", [
      READ,
      EDIT.replace("/etc/default/grub", "/boot/grub/grub.cfg"),
      REBOOT,
    ]),
    "ready/temporary",
  ),
];
