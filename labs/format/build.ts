// Makes a lab from its checked data and its code.
import type { Topology } from "@workbook/engine";
import { GRADED_CONTROLLERS } from "../grading/stage.ts";
import { asRecord } from "../grading/truth.ts";
import type { Lab, LabFile, Submission } from "../model/lab.ts";
import type { Truth } from "../model/run.ts";
import type { LabCode } from "../model/lab-code.ts";
import { checkOf, diagnosisOf, type TemplateCode } from "./checks.ts";
import { topologyOf } from "./cluster.ts";
import { withLimits } from "./pictures/with-limits.ts";
import { readFinderOf, withGoals } from "./reads.ts";
import { buildRuns } from "./runs.ts";
import { scenarioOf } from "./scenario.ts";
import type { LabSpec } from "./spec.ts";
import { shopOutagesIn } from "./shop/outages.ts";
import type { StageDefinition } from "./stages/stage-definition.ts";
import { omitUndefined } from "./omit-undefined.ts";

/** Plain data, which the build stores for each built-in lab. */
export interface LabDefinition {
  readonly id: string;
  readonly spec: LabSpec;
  readonly start: Readonly<Record<string, string>>;
  readonly solution: Submission;
  /** A stage of a project is built by `build-stage.ts`. */
  readonly stage?: StageDefinition;
}

const KINDS = { commands: "kubectl task", files: "YAML authoring", predictions: "calculation" } as const;

/** A beginner may try anything, so a grade of a first lab runs the controllers of all everyday kinds. */
const EVERYDAY_TOPOLOGY: Partial<Topology> = {
  controllers: [
    ...GRADED_CONTROLLERS,
    "namespace",
    "root-ca-publisher",
    "cluster-role-aggregation",
    "job",
    "cron-job",
    "daemon-set",
    "stateful-set",
    "pv-binder",
    "pv-protection",
    "pvc-protection",
    "service-load-balancer",
  ],
  bootstrap: "full",
};

export function buildLab({ id, spec, start, solution }: LabDefinition, code: TemplateCode = {}): Lab {
  const { version = 1, seed = 1, claims = [], setUp = [], storyEvents = [], answer } = spec;
  const { mustKeep, mustSurvive, mayUse, prerequisites, simulatedOnly, settle: standing } = spec;
  const undeclaredCheck = Object.keys(code.checks ?? {}).find(
    (checkId) => !spec.checks.some((check) => check.id === checkId && check.code === true),
  );
  if (undeclaredCheck !== undefined)
    throw new Error(`${id}/checks.ts: lab.yaml has no check ${undeclaredCheck} with \`code: true\``);
  return {
    id,
    version,
    seed,
    claims,
    setUp,
    solution,
    tells: storyEvents,
    kind: spec.kind ?? KINDS[answer],
    ...omitUndefined({ mustKeep, mustSurvive, mayUse, prerequisites, simulatedOnly, standing, prepare: code.prepare }),
    ...omitUndefined({ views: spec.views, replayPictures: spec.replayPictures, foundInCluster: spec.foundInCluster }),
    ...omitUndefined({
      picture: typeof spec.picture === "object" ? withLimits(withGoals(spec.picture, spec), code) : spec.picture,
      findReads: spec.reads && readFinderOf(spec.reads),
      testDays: code.testDays,
      replies: spec.replies,
      level: spec.level,
    }),
    ...answerOf(spec),
    ...gradingTopologyOf(spec),
    cluster: topologyOf(spec.cluster),
    files: filesOf(spec, start),
    play: scenarioOf(spec, code),
    checks: spec.checks.map((check) => checkOf({ id, spec, code }, check)),
    // Any step may start customers, so this does not depend on the field `customers`.
    findOutages: shopOutagesIn,
    diagnoses: [...(spec.diagnoses ?? []).map(diagnosisOf), ...(code.diagnoses ?? [])],
    ...(code.dangers === undefined ? {} : { dangers: code.dangers }),
    ...questionsOf(spec, code),
  };
}

function answerOf(spec: LabSpec): Pick<Lab, "handIn" | "takesCommands" | "mayChange"> {
  const { answer, editable = [], mayChange = answer === "predictions" ? "anything" : [] } = spec;
  return {
    handIn: spec.apply ?? (answer === "files" ? editable.map((path) => `kubectl apply -f ${path}`) : []),
    ...(answer === "commands" ? { takesCommands: true } : {}),
    ...(mayChange === "anything" ? {} : { mayChange }),
  };
}

function gradingTopologyOf({ reducedCluster = false, answer }: LabSpec): Pick<Lab, "graded" | "isGradedWhole"> {
  if (reducedCluster === false) return answer === "commands" ? {} : { isGradedWhole: true };
  if (reducedCluster === true) return {};
  return { graded: reducedCluster === "everyday" ? EVERYDAY_TOPOLOGY : reducedCluster };
}

function filesOf({ files, editable = [] }: LabSpec, start: LabDefinition["start"]): readonly LabFile[] {
  const paths = files ?? [...new Set([...editable, ...Object.keys(start).toSorted()])];
  return paths.map((path) => ({ path, text: start[path] ?? "", isEditable: editable.includes(path) }));
}

function questionsOf(spec: LabSpec, code: LabCode): Pick<Lab, "predictions" | "runs" | "calculated"> {
  const { predictions = [] } = spec;
  const runs = [...buildRuns(spec.runs ?? []), ...(code.runs ?? [])];
  const stated = Object.fromEntries(
    predictions.flatMap(({ id, answer }) => (answer === undefined ? [] : [[id, answer]])),
  );
  const calculated: Lab["calculated"] =
    Object.keys(stated).length === 0
      ? code.calculated
      : (observed) => ({ ...withObservedRows(stated, observed), ...code.calculated?.(observed) });
  return {
    predictions: predictions.map(({ answer: _answer, ...question }) => question),
    ...omitUndefined({ calculated, runs: runs.length === 0 ? undefined : runs }),
  };
}

/** The stated answer to a table may have only the rows that no run observes. */
function withObservedRows(stated: Truth, observed: Truth): Truth {
  return Object.fromEntries(
    Object.entries(stated).map(([id, answer]) => [
      id,
      asRecord(answer) ? { ...asRecord(observed[id]), ...asRecord(answer) } : answer,
    ]),
  );
}
