import type { Lab, SimulatedOnly } from "./lab.ts";

/**
 * Returns why the lab cannot be graded on a real cluster. Undefined if the checks that read the learner's manifests can
 * run there.
 */
export function simulatedOnlyReason(lab: Lab): SimulatedOnly | undefined {
  if (lab.simulatedOnly !== undefined) return lab.simulatedOnly;
  if (lab.takesCommands === true) return "commands";
  const editable = lab.files.filter((file) => file.isEditable);
  if (editable.some(({ path }) => path.endsWith(".ts"))) return "program";
  return editable.length === 0 ? "answers" : undefined;
}
