// Decides which failures are accepted, and whether a run may pass a gate in CI. The page uses it without the simulation.
import type { Acceptance, DrillContradiction, DrillNote, DrillOverview, DrillResult } from "./report.ts";

/** A drill that did not pass, a contradiction, or something that could not be tried. */
export interface DrillShortfall extends Pick<Acceptance, "subject" | "drill"> {
  /** The ids of its causes, or else the id of what was observed. */
  readonly causes: readonly string[];
}

export function shortfallOf(item: DrillResult | DrillNote): DrillShortfall {
  if ("subject" in item)
    return {
      subject: item.subject,
      drill: "workloads" in item ? "contradiction" : "not-tried",
      causes: [item.message.id],
    };
  const causes = item.causes.length > 0 ? item.causes.map(({ id }) => id) : [item.observed.id];
  return { subject: item.workload, drill: item.id, causes: [...new Set(causes)] };
}

/** An entry that lists causes does not accept a failure with another one. A limit of the simulation cannot be accepted. */
export function acceptanceOf(
  acceptances: readonly Acceptance[],
  item: DrillResult | DrillNote,
): Acceptance | undefined {
  if ("passed" in item && (item.passed || item.observed.id === "limitReached")) return undefined;
  const { subject, drill, causes } = shortfallOf(item);
  const own = acceptances.find(
    (entry) =>
      entry.subject === subject && entry.drill === drill && causes.every((id) => entry.causes?.includes(id) ?? true),
  );
  if (own !== undefined || !causes.includes("missingPortName")) return own;
  // Such a port also keeps its Service or its workload from being tried, and one entry accepts both.
  const subjects = [subject, ...(item as DrillContradiction).workloads];
  return acceptances.find(
    (entry) =>
      entry.drill === "not-tried" && subjects.includes(entry.subject) && (entry.causes?.some(isAboutPort) ?? true),
  );
}

function isAboutPort(cause: string): boolean {
  return ["noPort", "noServicePort", "deadPorts"].includes(cause);
}

/** The entries whose drill did not fail, or whose subject is not in the input. A run with new connections cannot tell that of kept ones. */
export function unmatchedIn(
  { acceptances, assumptions, contradictions, untried }: DrillOverview,
  results: readonly DrillResult[],
): readonly Acceptance[] {
  const items = [...contradictions, ...untried, ...results];
  const isTested = ({ causes = [] }: Acceptance): boolean =>
    assumptions.keepAlive === true || !causes.includes("kept-connections");
  return acceptances.filter(
    (entry) => isTested(entry) && !items.some((item) => acceptanceOf([entry], item) !== undefined),
  );
}

/** The ids of the objects that are not in the input, and on whose existence the verdict rests. */
export function assumedIn({ standIns }: Pick<DrillOverview, "standIns">): readonly string[] {
  return standIns.filter(({ message }) => message.id === "standInMissing").map(({ subject }) => subject);
}

/** Whether the text has the form of a baseline file. */
export function isBaseline(text: string): boolean {
  const head = text.slice(0, 4096).replaceAll(/^(?:---| *#.*)$/gm, "");
  return head.trimStart().startsWith("accepted:");
}
