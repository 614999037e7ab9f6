// `node src/tools/install/node.mjs PROGRAM ARGS` runs a contributor's program, after installing the packages if need be.
import "../../platform/require-node.mjs";

const { runTool } = await import("./run-tool.ts");
await runTool(process.argv.slice(2));
