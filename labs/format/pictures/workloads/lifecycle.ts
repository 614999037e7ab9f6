// The options of the drawings that show containers as they start, serve and stop.
import { choice, mapping, name, text } from "../../schema/schema-parts.ts";
import { patternErrors, type PictureFormat } from "../format.ts";
import { AFTER, APP, count, limit, MANIFEST, path, pattern, upTo } from "./fields.ts";

const PROBES = ["startup", "liveness", "readiness"] as const;

export interface ProbesOptions {
  readonly app: string;
  readonly manifest?: string;
  readonly probes?: readonly (typeof PROBES)[number][];
  readonly dependency?: string;
  readonly within?: Readonly<
    Partial<Record<"ready" | "kill" | "restart" | "unready" | "recovery" | "back" | "replace", number>>
  >;
  readonly dashboard?: { readonly claim: string; readonly size: string; readonly matches: string };
}

export const probesFormat: PictureFormat<ProbesOptions> = {
  description: "An application's probes and Pods over time. A kill without a hang is a fault.",
  required: ["app"],
  fields: {
    app: APP,
    manifest: MANIFEST,
    probes: upTo(3, "The probes that get a row.", choice("A probe.", PROBES)),
    dependency: name("A host outside the cluster, which goes down."),
    within: mapping("Time limits, in seconds.", [], {
      ready: limit("From when the application listens until its Pod is ready."),
      kill: limit("From a hang until the container is killed."),
      restart: limit("From a hang until a new container runs."),
      unready: limit("From the start of the dependency's outage until no Pod is ready."),
      recovery: limit("From the end of that outage until requests succeed."),
      replace: limit("From a power failure of its node until another Pod is ready. The node then replaces the probes."),
      back: limit("With dashboard: how long no Pod may be ready."),
    }),
    dashboard: mapping(
      "The application is a metrics store, whose dashboards are blank unless it is ready.",
      ["claim", "size", "matches"],
      {
        claim: name("The claim of its write-ahead log."),
        size: text("A command that prints the size of that log."),
        matches: pattern("What that size must match."),
      },
    ),
  },
  validate: ({ dashboard }) => patternErrors(["dashboard", "matches"], dashboard?.matches),
};

export interface ShutdownOptions {
  readonly pod: string;
  readonly manifest?: string;
  readonly process: string;
  readonly drainSeconds: number;
  readonly withinSeconds: number;
}

export const shutdownFormat: PictureFormat<ShutdownOptions> = {
  description: "The way of SIGTERM through a container's processes, and the time until it exits.",
  required: ["pod", "process", "drainSeconds", "withinSeconds"],
  limits: ["drainSeconds", "withinSeconds"],
  fields: {
    pod: APP,
    manifest: { ...MANIFEST, description: "Has no effect, because only a running Pod has processes to draw." },
    process: text("The program that must get the signal."),
    drainSeconds: limit("How long it needs to finish its work."),
    withinSeconds: limit("How soon after the deletion the container must exit with code 0."),
  },
};

export interface RolloutOptions {
  readonly app: string;
  readonly service: string;
  readonly endpoints: number;
}

export const rolloutFormat: PictureFormat<RolloutOptions> = {
  description: "When the first old and new Pod of a rollout get requests, and when they can serve them.",
  required: ["app", "service", "endpoints"],
  limits: ["endpoints"],
  fields: {
    app: APP,
    service: name("Its Service."),
    endpoints: { ...count("How many endpoints must always be ready."), minimum: 1, maximum: 6 },
  },
};

export interface ScheduleOptions {
  readonly cronJob: string;
  readonly hang?: { readonly after: readonly string[]; readonly withinSeconds: number };
}

export const scheduleFormat: PictureFormat<ScheduleOptions> = {
  description: "The runs of a CronJob, which must neither overlap nor be cut short.",
  required: ["cronJob"],
  fields: {
    cronJob: name("The CronJob."),
    hang: mapping("Tries a run that hangs.", ["after", "withinSeconds"], {
      after: AFTER,
      withinSeconds: { ...limit("How soon its Job must fail."), maximum: 600 },
    }),
  },
};

export interface SidecarsOptions {
  readonly job: string;
  readonly containers: readonly {
    readonly name: string;
    readonly role: "init" | "app" | "sidecar";
    readonly writes?: string;
    readonly prints?: string;
  }[];
}

export const sidecarsFormat: PictureFormat<SidecarsOptions> = {
  description: "The containers of a Job's Pod, the files that they pass on, and when each one runs.",
  required: ["job", "containers"],
  fields: {
    job: name("The Job."),
    containers: upTo(
      3,
      "In the order in which the data passes through them.",
      mapping("A container.", ["name", "role"], {
        name: name("Its name."),
        role: choice("What the task wants it to be.", ["init", "app", "sidecar"]),
        writes: path("The file that the next one reads."),
        prints: pattern("What its log must match."),
      }),
    ),
  },
  validate: ({ containers }) =>
    containers.flatMap(({ prints }, index) => patternErrors(["containers", index, "prints"], prints)),
};
