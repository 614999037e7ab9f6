import type { LabCode } from "../../../model/lab-code.ts";
import { disturbAt, killsDuring, openAt } from "../level-checks.ts";

const RUSH = { kind: "kill", fromSeconds: 19, toSeconds: 35 };

export const code: LabCode = {
  faults: () => [openAt(9), disturbAt(RUSH.fromSeconds, "slow 2500"), disturbAt(RUSH.toSeconds, "heal")],
  limits: { goals: [RUSH] },
  checks: {
    killed: killsDuring(RUSH),
  },
};
