import { mapping, number, text } from "../../schema/schema-parts.ts";
import type { PictureFormat } from "../format.ts";

export interface LifelinesOptions {
  readonly drag?: Readonly<Partial<Record<"finish" | "kill", string>>>;
  readonly height?: number;
  readonly extraSeconds?: number;
}

export const lifelinesFormat: PictureFormat<LifelinesOptions> = {
  description: "One Pod's container as it starts, serves and is killed, with its probes and requests.",
  required: [],
  fields: {
    drag: mapping("The controls that can be dragged.", [], {
      finish: text("The start-up time."),
      kill: text("The liveness probe's failureThreshold."),
    }),
    height: number("The height in a figure, in pixels."),
    extraSeconds: number("How long the run goes on after its last step."),
  },
};
