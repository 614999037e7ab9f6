// Makes a chapter from its checked data and its code.
import { boot } from "@workbook/engine";
import { outputOf } from "../checks/goals.ts";
import type { Chapter } from "../model/chapter.ts";
import type { Experiment, Experiments, Models } from "../model/experiment.ts";
import type { Lab } from "../model/lab.ts";
import type { LabCode, StartFiles } from "../model/lab-code.ts";
import { lazyRecord } from "../model/lazy-record.ts";
import { buildLab, type LabDefinition } from "./build.ts";
import { buildStage } from "./stages/build-stage.ts";
import { topologyOf } from "./cluster.ts";
import { patternOf } from "./pattern.ts";
import type { CommandExperiment } from "./quiz.ts";

/** Plain data, which the build stores for each chapter. */
export interface ChapterDefinition extends Omit<Chapter, "labs" | "labsById" | "experiments"> {
  readonly labs: readonly LabDefinition[];
  readonly experiments: readonly (CommandExperiment & { readonly name: string; readonly right: string })[];
}

/** A chapter's data, with the exports of its `experiments.ts` and of each lab's `checks.ts`. */
export interface ChapterSource {
  readonly definition: ChapterDefinition;
  readonly code: { readonly experiments?: Experiments; readonly models?: Models };
  readonly labs: Readonly<Record<string, { readonly code?: LabCode | ((start: StartFiles) => LabCode) }>>;
}

export function buildChapter({ definition, code, labs: modules }: ChapterSource): Chapter {
  const build = (lab: LabDefinition): Lab => {
    const codeOf = (id: string): LabCode => {
      const labCode = modules[id]?.code ?? {};
      return typeof labCode === "function"
        ? labCode((name) => required(lab.start[name], `${id}/start/${name}`))
        : labCode;
    };
    return lab.stage === undefined
      ? buildLab(lab, codeOf(lab.id))
      : buildStage(lab, lab.stage, (name) => codeOf(`${definition.id}/${name}`));
  };
  const labsById = lazyRecord(definition.labs.map((lab) => [lab.id, () => build(lab)]));
  const labNamed = (name: string): Lab => required(labsById[`${definition.id}/${name}`], name);
  const codeExperiments = Object.entries(code.experiments ?? {}).map(
    ([name, experiment]): readonly [string, Experiment] => [name, (facts) => experiment(facts, labNamed)],
  );
  return {
    ...definition,
    labsById,
    get labs() {
      return Object.values(labsById);
    },
    experiments: Object.fromEntries([
      ...definition.experiments.map((experiment) => [experiment.name, experimentOf(experiment)] as const),
      ...codeExperiments,
    ]),
    misconceptions: definition.misconceptions.map((misconception) => ({
      ...misconception,
      ...code.models?.[misconception.id],
    })),
  };
}

function required<Value>(value: Value | undefined, name: string): Value {
  if (value === undefined) throw new Error(`${name} does not exist`);
  return value;
}

/**
 * The experiment returns the right option if the output matches. Otherwise it returns the output, which matches no
 * option.
 */
function experimentOf({ cluster, commands, matches, right }: ChapterDefinition["experiments"][number]): Experiment {
  return () => {
    const output = outputOf(boot(topologyOf(cluster), { seed: 24 }), commands);
    return patternOf(matches).test(output) ? right : output;
  };
}
