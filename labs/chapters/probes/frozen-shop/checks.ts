import type { LabCode } from "../../../model/lab-code.ts";
import { disturbAt, openAt, servesDuring, sparesUntil } from "../level-checks.ts";

const REOPENED = { kind: "serve", fromSeconds: 39, toSeconds: 60 };
const HANG_SECONDS = 22;

export const code: LabCode = {
  faults: () => [openAt(6), disturbAt(10, "slow 2500"), disturbAt(15, "heal"), disturbAt(HANG_SECONDS, "hang")],
  limits: { goals: [REOPENED] },
  checks: {
    spared: sparesUntil(HANG_SECONDS),
    served: servesDuring(REOPENED),
  },
};
