import { journeyText } from "../../text/journey.ts";
import { labClusterText } from "../../text/lab-cluster.ts";
import { sentence } from "../kit/stage.tsx";
import type { Fault, Lane, Portion } from "./model.ts";

function faultLines({ kind, detail }: Fault): readonly string[] {
  switch (kind) {
    case "astray":
      return [labClusterText.noRouteTo({ address: detail }), labClusterText.astray()];
    case "rewritten":
      return [labClusterText.rewritten()];
    case "own":
      return [labClusterText.ownAddress(), labClusterText.bothHave({ address: detail })];
    case "elsewhere":
      return [labClusterText.elsewhere({ name: detail })];
    case "wrongEni":
      return [labClusterText.vpcDrops(), labClusterText.wrongEni(), detail];
    case "policy":
      return [labClusterText.policy()];
    case "unsent":
      return [journeyText.unsent()];
    default:
      return [journeyText[`end.${kind}`]({ mtu: "MTU" }), detail];
  }
}

function portionLines({ count, wanted, total }: Portion): readonly string[] {
  const taken = labClusterText.takes({ count, total });
  return count === wanted ? [taken] : [taken, labClusterText.shouldTake({ count: wanted })];
}

export function resultLines({ fault, hasReply, mustPass, outer, to, isGood, portion }: Lane): readonly string[] {
  if (fault === "hidden") return [hasReply ? labClusterText.oddReply() : labClusterText.noReply()];
  if (fault === undefined) {
    if (!mustPass) return [labClusterText.mustBeStopped()];
    if (!hasReply) return [labClusterText.noReply()];
    if (portion !== undefined) return portionLines(portion);
    return [outer !== undefined ? labClusterText.repliedInTunnel() : labClusterText.replied()];
  }
  if (outer !== undefined && to.mouth?.isGood === false) return [labClusterText.notUnwrapped()];
  const lines = faultLines(fault).filter(Boolean);
  if (isGood) return [...lines.slice(0, 1), labClusterText.asIntended()];
  return fault.leg === "reply" ? [labClusterText.replyLost(), ...lines] : lines;
}

export function describeLane(lane: Lane): string {
  const { from, to, label, enis = [] } = lane;
  const exits = enis.map(({ name, isUsed }) => isUsed === true && `ENI ${name}`);
  const mouths = [from, to].map(({ node, mouth }) => mouth && `${node} ${mouth.settings || labClusterText.noVxlan()}`);
  return sentence(`${from.name} → ${to.name}`, label, ...exits, ...resultLines(lane), ...mouths);
}
