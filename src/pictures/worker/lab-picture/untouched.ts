// Tells an attempt from an answer whose commands only look around.
import { advance, nodeNetwork, requestsSince, type World } from "@workbook/engine";
import { type Grading, type Lab, starterOf, type Submission } from "@workbook/labs";

/** Whether the answer has changed no file, no object, no node's network and nothing that `stillOf` draws. */
export function isUntouched(
  lab: Lab,
  { files, commands }: Submission,
  { start, staged: { world } }: Grading,
  stillOf: (world: World) => unknown,
): boolean {
  if (Object.entries(starterOf(lab).files).some(([path, text]) => (files[path] ?? text).trim() !== text.trim()))
    return false;
  if (commands.length === 0) return true;
  if (
    requestsSince(start, world).some(
      ({ server, verb, path }) => server === "api" && verb !== "GET" && !QUESTION.test(path),
    )
  )
    return false;
  const idle = advance(start, { for: world.simulation.now - start.simulation.now });
  return [networkSettingsOf, stillOf].every((read) => JSON.stringify(read(idle)) === JSON.stringify(read(world)));
}

/** These are sent with POST, but store nothing. */
const QUESTION = /(?:\/exec|\/portforward|reviews)\b/;

/** Without what packets change, such as counters and caches. */
function networkSettingsOf(world: World): unknown {
  return world.topology.nodes
    .flatMap(({ name }) => Object.values(nodeNetwork(world, name).spaces))
    .map(({ devices, routes, routingRules, chains, settings, servers }) => [
      devices,
      routes,
      routingRules,
      chains,
      settings,
      Object.keys(servers),
    ]);
}
