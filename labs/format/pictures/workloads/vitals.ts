import { choice, flag, list, mapping, number, text } from "../../schema/schema-parts.ts";
import type { PictureFormat } from "../format.ts";

const GOAL_KINDS = ["serve", "kill", "pass", "survive"] as const;

interface VitalsGoal {
  readonly kind: (typeof GOAL_KINDS)[number];
  readonly fromSeconds: number;
  readonly toSeconds: number;
  readonly check?: string;
}

export interface VitalsOptions {
  readonly app: string;
  readonly goals?: readonly VitalsGoal[];
  readonly byStep?: boolean;
  readonly drag?: Readonly<Partial<Record<"kill" | "period", string>>>;
}

const goal = mapping("A part of the run, and what the task wants in it.", ["kind", "fromSeconds", "toSeconds"], {
  kind: choice(
    "No request fails, the container is killed for the first time, its probe passes, or it is not killed.",
    GOAL_KINDS,
  ),
  fromSeconds: number("Its start."),
  toSeconds: number("Its end."),
  check: text("The check that fills its outline. By default, that takes all checks."),
});

export const vitalsFormat: PictureFormat<VitalsOptions> = {
  description: "One container's health during a test run, with its probes above it and its customers below.",
  required: ["app"],
  fields: {
    app: text("The name of a Pod, or of its workload."),
    goals: list("The times that the task is about, which get dashed outlines.", goal),
    byStep: flag("A failed run shows only the goal of its failed check, and the time since the goal before it."),
    drag: mapping("The controls that can be dragged.", [], {
      kill: text("The liveness probe's failureThreshold, in a run with a hang."),
      period: text("The liveness probe's periodSeconds, in a run that begins with the Pod."),
    }),
  },
};
