import type { LabCode } from "../../../model/lab-code.ts";
import { disturbAt, disturbFrom, openAt, servesDuring, sparesUntil } from "../level-checks.ts";

const DIVERTED = { kind: "serve", fromSeconds: 21, toSeconds: 60 };

export const code: LabCode = {
  faults: () => [openAt(6), ...disturbFrom(13, 46, "break"), disturbAt(46, "heal")],
  limits: { goals: [DIVERTED] },
  checks: {
    spared: sparesUntil(DIVERTED.toSeconds),
    served: servesDuring(DIVERTED),
  },
};
