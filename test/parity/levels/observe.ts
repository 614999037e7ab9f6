// Decides a level's conditions from what the real nodes print. Only the CEL interpreter is shared with the simulation.
import { celValue, evaluateCel } from "@workbook/engine";
import { patternOf, valuesAt } from "@workbook/labs";
import { truncateMiddle } from "../../../labs/checks/truncate.ts";
import { keysIn } from "../../../labs/format/variables.ts";
import type { RealShell } from "../incidents/sandbox.ts";
import type { Condition } from "./script.ts";

export interface Observation {
  readonly holds: boolean;
  /** What the real nodes showed. */
  readonly saw: string;
}

const SHOWN_LENGTH_MAX = 160;

/** Like a grade, it stops at the first condition that fails. */
export async function observeCheck(
  shell: RealShell,
  conditions: readonly Condition[],
  transcript: string,
): Promise<{ readonly holds: boolean; readonly saw: readonly string[] }> {
  const seen = new Set<string>();
  for (const condition of conditions) {
    for (const line of condition.after ?? []) await shell.run(line.replace(/^sleep/, "pause"));
    const { holds, saw } = await observe(shell, condition, transcript);
    seen.add(shorten(saw));
    if (!holds) return { holds, saw: [...seen] };
  }
  return { holds: true, saw: [...seen] };
}

export function shorten(text: string): string {
  return truncateMiddle(text.replaceAll(/\s+/g, " ").trim(), SHOWN_LENGTH_MAX);
}

async function observe(shell: RealShell, condition: Condition, transcript: string): Promise<Observation> {
  const { printed, measured, command, ping, object, objects, holds } = condition;
  if (printed !== undefined) {
    const match = patternOf(printed).exec(transcript);
    return { holds: match !== null, saw: match?.[0] ?? `not printed: ${printed}` };
  }
  if (measured !== undefined) return observeMeasures(shell, measured);
  if (command !== undefined) return observeCommand(shell, condition);
  if (ping !== undefined) return observeCommand(shell, { command: pingCommand(ping) });
  if (object !== undefined) return observeObject(shell, condition);
  if (objects !== undefined) return observeObjects(shell, condition);
  if (holds !== undefined) return observeCluster(shell, holds);
  throw new Error(`The real nodes cannot show ${JSON.stringify(condition)}.`);
}

async function observeMeasures(shell: RealShell, expression: string): Promise<Observation> {
  const { output } = await shell.run("cat ~/measures.json");
  const measures = Object.entries({ allReadyAt: Infinity, ...(JSON.parse(output) as object) });
  const read = measures.filter(([name]) => expression.includes(name));
  const variables = Object.fromEntries(read.map(([name, value]) => [name, celValue(value)]));
  const saw = read.map(([name, value]) => `${name} ${JSON.stringify(value).replaceAll('"', "")}`).join(", ");
  return { holds: isTrue(expression, variables), saw };
}

async function observeCommand(shell: RealShell, condition: Condition): Promise<Observation> {
  const { command, fails = false, contains = "", matches, cel = "true" } = condition;
  const { output, exitCode } = await shell.run(`( ${command}\n)`);
  if (exitCode === 127) throw new Error(`\`${command}\` did not run: ${output}`);
  const saw = `${output}${exitCode === 0 ? "" : ` [exit ${exitCode}]`}` || "[exit 0]";
  if (matches !== undefined) return { holds: patternOf(matches).test(output), saw };
  const variables = { stdout: output.trim(), exitCode: BigInt(exitCode) };
  return { holds: fails === (exitCode !== 0) && output.includes(contains) && isTrue(cel, variables), saw };
}

function pingCommand({ from, to, address, without = [] }: NonNullable<Condition["ping"]>): string {
  const captures = without.map(
    (feature) => `${feature === "nat" ? "is_untranslated" : "is_not_tunneled"} ${from} ${to}`,
  );
  return [`ping_from ${from} ${address ?? `"$(address_of ${to})"`}`, ...captures].join(" && ");
}

async function observeObject(shell: RealShell, condition: Condition): Promise<Observation> {
  const { object, namespace = "default", absent = false, field, equals, cel = "true" } = condition;
  const { output, exitCode } = await shell.run(`kubectl get -n ${namespace} ${object} -o json`);
  if (exitCode !== 0) return { holds: absent, saw: output };
  const stored = JSON.parse(output) as object;
  if (field === undefined) {
    const saw = await table(shell, `-n ${namespace} ${object}`);
    return { holds: !absent && isTrue(cel, { object: celValue(stored) }), saw };
  }
  const values = valuesAt(stored, field).map(String);
  return { holds: values.includes(String(equals)), saw: `${object} ${field}: ${values.join(", ")}` };
}

async function observeObjects(shell: RealShell, condition: Condition): Promise<Observation> {
  const { objects, namespace = "default", selector = {}, cel = "true" } = condition;
  const labels = Object.entries(selector).map((pair) => pair.join("="));
  const what = `-n ${namespace} ${objects} -l '${labels.join(",")}'`;
  return { holds: isTrue(cel, { objects: await list(shell, what) }), saw: await table(shell, what) };
}

async function observeCluster(shell: RealShell, expression: string): Promise<Observation> {
  const types = [...new Set(keysIn(expression, "cluster"))];
  if (types.length === 0 || /\b(?:events|commands)\b/.test(expression))
    throw new Error(`The real nodes cannot show \`${expression}\`.`);
  const cluster: Record<string, unknown> = {};
  for (const type of types) cluster[type] = await list(shell, type);
  return { holds: isTrue(expression, { cluster }), saw: await table(shell, types.join(",")) };
}

async function list(shell: RealShell, what: string): Promise<readonly unknown[]> {
  const { output } = await shell.run(`kubectl get ${what} -o json`);
  return (JSON.parse(output) as { items: object[] }).items.map((item) => celValue(item));
}

/** Of a Pod, these columns are its name, readiness, status, restarts and address. */
async function table(shell: RealShell, what: string): Promise<string> {
  const { output } = await shell.run(`kubectl get ${what} -o wide --no-headers`);
  const rows = output.split("\n").map((row) => row.split(/ {2,}/).filter((_, column) => column < 4 || column === 5));
  return rows.map((row) => row.join(" ")).join("; ");
}

/** As in a grade, an expression that reads a missing field does not hold. */
function isTrue(expression: string, variables: Readonly<Record<string, unknown>>): boolean {
  const result = evaluateCel(expression, variables);
  if (result.kind === "failed" && !/^no such key|index out of/.test(result.message)) throw new Error(result.message);
  return result.kind !== "failed" && result.value === true;
}
