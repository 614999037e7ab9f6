// Which of a lab's facts still hold. One that the learner has repaired or changed hides nothing, and is not told.
import { exec, type World } from "@workbook/engine";
import type { LabPicture } from "@workbook/labs";
import { linesOf, worldAfter } from "./commands.ts";
import { type Fact, phrasePattern, shows } from "./sight.ts";

/** This annotation keeps a value that a patch has since replaced. */
const LAST_APPLIED = /last-applied-configuration: \|\n.*/g;

export function listFacts(world: World, picture: LabPicture): readonly Fact[] {
  if (picture.facts === undefined) return picture.view === "packets" ? listPacketFacts(world, picture) : [];
  const outputs = new Map<string, string>();
  return Object.entries(picture.facts).flatMap(([id, fact]): readonly Fact[] => {
    const { look, value, lacks } = fact;
    const output = outputs.get(look) ?? exec(worldAfter(world), look).terminal.replaceAll(LAST_APPLIED, "");
    outputs.set(look, output);
    const isShownBy: Fact["isShownBy"] = (sighting) =>
      fact.source === undefined ? sighting.found?.includes(id) === true : shows(sighting, fact);
    const held: Fact = { ...fact, id, isShownBy };
    if (lacks !== undefined) return phrasePattern(lacks).test(output) ? [] : [held];
    const match = phrasePattern(value).exec(output);
    return match === null ? [] : [{ ...held, evidence: linesOf(match[0])[0] }];
  });
}

/** By default, `packets` hides where a packet is lost until the learner has looked at the nodes' network. */
function listPacketFacts(
  { topology }: World,
  { tunnel, diagnosis = tunnel === undefined }: LabPicture,
): readonly Fact[] {
  if (diagnosis !== true) return [];
  const nodes = topology.nodes.map(({ name }) => name);
  const look = `for node in ${nodes.join(" ")}; do ssh $node 'ip route; iptables-save'; done`;
  const fact = { look, source: [...nodes, "networkpolicies"], value: ["dev", "mtu", "-j", "net", "podSelector"] };
  return [{ hides: ["call"], look, isShownBy: (sighting) => shows(sighting, fact) }];
}
