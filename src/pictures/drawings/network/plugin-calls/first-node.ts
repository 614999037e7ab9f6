import { exec, type World } from "@workbook/engine";

/** What a command prints on the first node. */
export function outputOnNode(world: World, command: string): string {
  return exec(world, `ssh ${world.topology.nodes[0]?.name ?? ""} '${command}'`).stdout;
}
