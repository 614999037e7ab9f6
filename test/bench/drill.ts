// The drill's targets: one workload costs at most three grades of termination/zero-lost-requests, and ten workloads at most
// twelve times as much as one, and 120 at most twelve times as much as ten, in under 1 GiB.
import { DRILL_EXAMPLE, DRILL_IDS, grade, planDrills, runDrill, settlePatches } from "@workbook/labs";
import { HARDENED } from "../drill/applications.ts";
import { loadFixtureLab } from "../parity/verdicts/fixture-labs.ts";
import { type Benchmark, formatResult, measure, median } from "./measure.ts";

const BARE = Object.values(DRILL_EXAMPLE.files).join("");

/** Names differ from run to run, so that no cache serves a later one. */
function drills(name: string, application: string, size: number): Benchmark {
  let copies = 0;
  const work = (): number => {
    // The first run only warms up.
    const count = copies === 0 ? Math.min(size, 10) : size;
    const names = Array.from({ length: count }, () => `app-${(copies += 1)}`);
    const texts = names.map((copy) => application.replaceAll(/\b(?:shop|web)\b/g, copy));
    const plan = planDrills({ files: { "all.yaml": texts.join("---\n") } });
    if (plan.kind === "refused" || plan.overview.workloads.length !== count) throw new Error(`${name} has no plan`);
    const results = plan.overview.workloads.flatMap(({ id }) => DRILL_IDS.map((drill) => runDrill(plan, id, drill)));
    return settlePatches(plan, results).length;
  };
  return { name: `drill: ${name}`, unit: "drills", runs: size === 1 ? 5 : 1, prepare: () => work };
}

const referenceGrade: Benchmark = {
  name: "drill: grade termination/zero-lost-requests",
  unit: "schedules",
  prepare: () => {
    const { lab } = loadFixtureLab("termination/zero-lost-requests");
    return () => grade(lab, lab.solution).schedules.run;
  },
};

export async function drillLines(): Promise<readonly string[]> {
  const reference = await measure(referenceGrade);
  const lines = [formatResult(reference)];
  for (const [name, application] of Object.entries({ hardened: HARDENED, "bare, with patches": BARE })) {
    const one = await measure(drills(`one workload, ${name}`, application, 1));
    const ten = await measure(drills(`ten workloads, ${name}`, application, 10));
    const grades = median(one.cpuMillis) / median(reference.cpuMillis);
    const times = median(ten.cpuMillis) / median(one.cpuMillis);
    lines.push(formatResult(one), formatResult(ten));
    lines.push(
      `drill: ${name}: one is ${grades.toFixed(1)} grades (target 3), ten are ${times.toFixed(1)}× one (target 12)`,
    );
    if (application !== HARDENED) continue;
    const many = await measure(drills(`120 workloads, ${name}`, application, 120));
    const growth = median(many.cpuMillis) / median(ten.cpuMillis);
    lines.push(formatResult(many), `drill: ${name}: 120 are ${growth.toFixed(1)}× ten (target 12)`);
  }
  return [...lines, `drill: peak memory ${Math.round(process.resourceUsage().maxRSS / 1024)} MiB (target 1024)`];
}
