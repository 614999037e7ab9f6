// Importing this ends the process with one line that names the cure, unless this Node.js can run the project.
// The Node.js that cannot run the project must still run this file, so it uses no TypeScript and no recent API.
import { existsSync } from "node:fs";

const REQUIRED_MAJOR = 26;

/** A clone runs TypeScript, and the installed package does not. */
export const isClone = existsSync(new URL("platform.ts", import.meta.url));

const refusal = findRefusal();
if (refusal !== undefined) {
  console.error(refusal);
  process.exit(2);
}

/** @returns {string | undefined} */
function findRefusal() {
  const cure = `Install Node.js ${REQUIRED_MAJOR} or later from https://nodejs.org.`;
  const name = `Node.js ${process.versions.node}`;
  if (Number.parseInt(process.versions.node, 10) < REQUIRED_MAJOR)
    return `${name} is too old for kube-workbook. ${cure}`;
  if (!isClone || process.features.typescript) return undefined;
  // Amaro is the part that strips the types, which some distributions leave out.
  return Reflect.get(process.config.variables, "node_use_amaro")
    ? "A clone of kube-workbook runs TypeScript. Remove --no-strip-types or --no-experimental-strip-types from NODE_OPTIONS."
    : `${name} was built without TypeScript support, which a clone of kube-workbook needs. ${cure}`;
}
