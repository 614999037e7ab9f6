// The Node.js that cannot run this project must still run this file, so it uses no TypeScript and no recent API.

const REQUIRED_MAJOR = 26;

/**
 * Ends the process with one line that names the cure, unless this Node.js can run the project.
 * @param {{ needsTypeScript: boolean }} needs A clone runs TypeScript, and the installed package does not.
 * @returns {void}
 */
export function requireNode({ needsTypeScript }) {
  const cure = `Install Node.js ${REQUIRED_MAJOR} or later from https://nodejs.org.`;
  const name = `Node.js ${process.versions.node}`;
  if (Number.parseInt(process.versions.node, 10) < REQUIRED_MAJOR)
    fail(`${name} is too old for kube-workbook. ${cure}`);
  if (!needsTypeScript || process.features.typescript) return;
  // Amaro is the part that strips the types, which some distributions leave out.
  fail(
    process.config.variables.node_use_amaro
      ? "A clone of kube-workbook runs TypeScript. Remove --no-strip-types or --no-experimental-strip-types from NODE_OPTIONS."
      : `${name} was built without TypeScript support, which a clone of kube-workbook needs. ${cure}`,
  );
}

/**
 * @param {string} line
 * @returns {never}
 */
function fail(line) {
  console.error(line);
  process.exit(2);
}
