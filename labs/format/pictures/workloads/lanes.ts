import { choice, flag, integer, list, mapping, number, text } from "../../schema/schema-parts.ts";
import type { PictureFormat } from "../format.ts";

const SUBJECTS = [
  "traffic",
  "handover",
  "exit",
  "status",
  "race",
  "shutdown",
  "containers",
  "jobs",
  "start",
  "outage",
  "copies",
  "writers",
] as const;
const ICONS = ["pod", "node", "service", "clock", "file", "process", "object"] as const;

interface LaneRow {
  readonly label?: string;
  readonly command?: string;
  readonly icon?: (typeof ICONS)[number];
}

export interface LanesOptions {
  readonly show?: (typeof SUBJECTS)[number];
  readonly drag?: string;
  readonly dragGrace?: string;
  readonly rows?: readonly LaneRow[];
  readonly axisSeconds?: number;
  readonly scene?: boolean;
  readonly height?: number;
  readonly chartHeight?: number;
  readonly extraSeconds?: number;
  readonly withinSeconds?: number;
  readonly shutdownSeconds?: number;
  readonly killSeconds?: number;
  readonly orders?: number;
  readonly endpoints?: number;
  readonly podsMax?: number;
  readonly checks?: Readonly<Partial<Record<"status" | "endpoint", string>>>;
}

const row = mapping("A lane.", [], {
  label: text("Its title."),
  command: text("The command whose output it follows."),
  icon: choice("Its icon.", ICONS),
});

export const lanesFormat: PictureFormat<LanesOptions> = {
  description: "Bars on a time axis, with the harmful gap or overlap in red.",
  required: [],
  fields: {
    show: choice(
      "The subject. handover is a Pod that leaves or joins a Service under load. exit is for a figure with a handle.",
      SUBJECTS,
    ),
    drag: text("The control that the end of a bar sets, such as the seconds until SIGTERM."),
    dragGrace: text("With drag, the control that the end of the grace period sets."),
    rows: list("The lanes of copies and writers.", row),
    axisSeconds: number("The length of the axis."),
    scene: flag("Draws the Service and its Pods above the lanes of traffic."),
    height: number("The height in a figure, in pixels."),
    chartHeight: number("The height without the scene, in pixels."),
    extraSeconds: number("How long the run goes on after its last step."),
    withinSeconds: number("In a handover, the time by which an old Pod must exit, or a new one get traffic."),
    shutdownSeconds: number("In a handover, how long the application needs after its last request."),
    killSeconds: number("In a handover, the task asks for SIGKILL after a grace period of this length."),
    orders: integer("In a handover or an exit, draws the shutdown's progress as this many orders to save.", 2, 12),
    endpoints: integer("Makes a handover draw a whole rollout, in which this many Pods must always be ready.", 1, 300),
    podsMax: integer("With endpoints, how many Pods may exist, apart from deleted ones.", 1, 300),
    checks: mapping("In status, the lanes that get a goal's outline, with the checks that fill them.", [], {
      status: text("The check that the Pod was seen as Terminating."),
      endpoint: text("The check that its endpoint was seen as not ready."),
    }),
  },
};
