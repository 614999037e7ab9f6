// `node test/templating/run.ts exams …`: tries templates and whole papers with all their right and wrong answers.
import { parseArgs } from "node:util";
import { exec, promptOf, type World } from "@workbook/engine";
import type { Task } from "../../labs/kinds/exams/task.ts";
import { drawPaper, openPaper } from "../../labs/index.ts";
import { cpuMillis, materials, taskOfTemplate, templates, type TaskTrial, tryTask } from "./exam-trial.ts";

const USAGE = `node test/templating/run.ts exams TEMPLATE…      print these tasks, their solution's output and every verdict
node test/templating/run.ts exams               try every template
node test/templating/run.ts exams --papers 50   try CKA, CKAD and CKS papers in turn
  --from N    the first seed (default: 1)
  --seeds N   how many seeds to try for each template (default: 1)
  --quiet     print only the problems and the time of each task`;

const OPTIONS = {
  papers: { type: "string", default: "0" },
  from: { type: "string", default: "1" },
  seeds: { type: "string", default: "1" },
  quiet: { type: "boolean", default: false },
} as const;

type NamedTask = readonly [name: string, make: () => Task];

export function run(args: readonly string[]): number {
  const { values, positionals } = parseArgs({ args: [...args], allowPositionals: true, options: OPTIONS });
  const chosen = positionals.map((word) =>
    templates.find(({ number, name }) => number === Number(word) || name === word),
  );
  if ([values.papers, values.from, values.seeds].some((text) => !/^\d+$/.test(text)) || chosen.includes(undefined)) {
    console.error(USAGE);
    return 2;
  }
  const seeds = (count: string): number[] => Array.from({ length: Number(count) }, (_, at) => Number(values.from) + at);
  const files = chosen.length === 0 ? templates : templates.filter((file) => chosen.includes(file));
  const tasks =
    values.papers === "0"
      ? files.flatMap((file) =>
          seeds(values.seeds).map((seed): NamedTask => [
            `${file.number} ${file.name}, seed ${seed}`,
            () => taskOfTemplate(file, seed),
          ]),
        )
      : seeds(values.papers).flatMap(tasksOfPaper);
  const failed = tasks.filter((named) => !isSound(named, chosen.length > 0 && !values.quiet));
  console.log(`${tasks.length - failed.length} of ${tasks.length} tasks are sound`);
  return failed.length === 0 ? 0 : 1;
}

function tasksOfPaper(seed: number): readonly NamedTask[] {
  const exam = ["cks", "cka", "ckad"][seed % 3] ?? "cka";
  const id = drawPaper({ exam, seed }, materials);
  const paper = typeof id === "string" ? openPaper(id, materials) : id;
  if ("problem" in paper) throw new Error(paper.problem);
  return paper.tasks.map((task, index) => [`${exam} ${seed}, task ${index + 1}, ${task.lab.id}`, () => task]);
}

function isSound([name, make]: NamedTask, isVerbose: boolean): boolean {
  const before = cpuMillis();
  try {
    const task = make();
    const trial = tryTask(task, true);
    const { problems, tried } = trial;
    const setUp = tried.reduce((rest, attempt) => rest - attempt.cpuMillis, cpuMillis() - before);
    if (isVerbose) printTrial(task, trial);
    const times = `set-up ${setUp} ms, solution ${tried[1]?.cpuMillis ?? 0} ms, ${tried.length} answers`;
    console.log([`${problems.length === 0 ? "✓" : "✗"} ${name} (${times})`, ...problems].join("\n    "));
    return problems.length === 0;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    console.log(`✗ ${name}\n    ${error.message}`);
    return false;
  }
}

function printTrial({ words, lab }: Task, { start, tried }: TaskTrial): void {
  console.log(`\n# ${words.title} (${lab.id})\n\n${words.task}\n`);
  if (start !== undefined) lab.solution.commands.reduce(printCommand, start);
  for (const { name, kind, report, failures } of tried)
    console.log([`${kind} ${name}: ${report.points}/${report.maxPoints}`, ...failures].join("\n    "));
}

function printCommand(world: World, line: string): World {
  const result = exec(world, line);
  console.log(`${promptOf(world) ?? ""}${line}\n${result.terminal}`.trimEnd());
  return result.world;
}
