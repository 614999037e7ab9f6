// What a step of a figure has shown, in a few words.
import { addressMapText } from "../../../text/address-map.ts";
import type { ListedStep } from "../../kit/canvas/step-list.tsx";
import { overlapsAnother } from "./addresses.ts";
import { type AddressMap, type Cable, isCramped } from "./model.ts";

type Outcome = Omit<ListedStep, "label">;

export function outcomeOf({ scene, ranges, plan }: AddressMap): Outcome {
  if (scene.kind !== "cable") return { outcome: "" };
  if (plan !== undefined) {
    const nodes = plan.count.toLocaleString("en");
    const overlaps = ranges.some((range) => overlapsAnother(range, ranges));
    const outcome = addressMapText[overlaps ? "outcome.overlap" : "outcome.apart"]({ nodes });
    return { outcome, isGood: !overlaps && !isCramped(scene) };
  }
  const call = outcomeOfCall(scene) ?? { outcome: "" };
  const hasTable = ranges.some(({ kind }) => kind === "entry");
  return hasTable
    ? { ...call, outcome: addressMapText["outcome.byRoute"]({ route: scene.route, outcome: call.outcome }) }
    : call;
}

function outcomeOfCall({ hosts, losses, error, isLoop }: Cable): Outcome | undefined {
  if (error !== undefined) return { outcome: error, isGood: false };
  const service = hosts.find(({ icon, name }) => icon === "service" && losses.includes(name));
  if (service !== undefined)
    return { outcome: addressMapText["outcome.caught"]({ name: service.name }), isGood: false };
  const names = hosts.filter(({ state }) => state === "replied").map(({ name }) => name);
  if (names.length > 0)
    return {
      outcome: addressMapText["outcome.replied"]({ count: names.length, names: names.join(", ") }),
      isGood: true,
    };
  if (isLoop) return { outcome: addressMapText["outcome.loop"](), isGood: true };
  return losses.length > 0 ? { outcome: addressMapText["outcome.lost"](), isGood: false } : undefined;
}
