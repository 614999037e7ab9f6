/**
 * The CPU time to open an incident and to grade its solution. `OTHER_CHECKOUT=DIR npm run bench -- incidents` also
 * measures another checkout, which needs its dependencies. Each incident runs in a new process, as a learner's does.
 */
import { execFileSync } from "node:child_process";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import type * as Labs from "@workbook/labs";

/** A failing request, a stuck rollout, and a setting that a restart exposes. */
const CAUSES = [4, 11, 21];

type Times = readonly [open: number, grade: number];

export function incidentLines(): readonly string[] {
  const here = resolve(import.meta.dirname, "../..");
  const other = process.env["OTHER_CHECKOUT"];
  const subjects = [
    ...(other === undefined ? [] : [["other checkout", resolve(other), "latest"]]),
    ["first generation", here, "first"],
    ["latest generation", here, "latest"],
  ];
  return subjects.map(([name, ...args]) => {
    const times = CAUSES.map((cause) => {
      const options = ["--no-warnings", import.meta.filename, ...args, String(cause)];
      return JSON.parse(execFileSync(process.execPath, options, { encoding: "utf8" })) as Times;
    });
    const mean = (index: 0 | 1): string => (times.reduce((sum, run) => sum + run[index], 0) / times.length).toFixed(0);
    return `incidents: ${name}: opens in ${mean(0)} ms, and is graded in ${mean(1)} ms more`;
  });
}

async function measureOne([root = "", generation, cause]: readonly string[]): Promise<Times> {
  const load = (path: string): Promise<unknown> => import(pathToFileURL(join(root, path)).href);
  const labs = (await load("labs/index.ts")) as typeof Labs;
  const { dataFiles } = (await load("src/lab-files/generated.ts")) as { readonly dataFiles: Labs.DataSource };
  const first = generation === "first" ? { generation: { number: 1, routines: 0 } } : {};
  const millisSince = (before: NodeJS.CpuUsage): number => {
    const { user, system } = process.cpuUsage(before);
    return (user + system) / 1000;
  };
  const beforeOpen = process.cpuUsage();
  const id = labs.drawIncident(dataFiles, { seed: Number(cause), level: 2, cause: Number(cause), ...first });
  const incident = labs.generate(id ?? "", dataFiles);
  if ("problem" in incident) throw new Error(incident.problem);
  const prepared = { start: labs.startOf(incident.lab), truth: {} };
  const open = millisSince(beforeOpen);
  const beforeGrade = process.cpuUsage();
  if (!labs.grade(incident.lab, incident.lab.solution, { prepared }).passed) throw new Error(`${id} does not pass`);
  return [open, millisSince(beforeGrade)];
}

if (import.meta.main) console.log(JSON.stringify(await measureOne(process.argv.slice(2))));
