import type { Mood } from "../../kit/cluster/face.tsx";
import { type Cable, type Host, isCramped } from "./model.ts";

type Moods = Readonly<Record<Host["state"], Mood>>;

const WANTED: Moods = { idle: "waiting", replied: "delighted", silent: "dead" };
const UNWANTED: Moods = { idle: "waiting", replied: "angry", silent: "asleep" };

/**
 * Each host's face once the packets have arrived. The sender is glad only if no goal is open, and no other host shows a
 * fault.
 */
export function moodsOf(cable: Cable, goals?: "open" | "met"): readonly Mood[] {
  const others = cable.hosts.slice(1).map(({ icon, state, isFar, isCutOff, isExternal }): Mood => {
    if (icon === "service") return goals === "met" ? "delighted" : isExternal === true ? "angry" : "waiting";
    // Without a goal to miss, a host beyond the router is not at fault. It is still waiting for the packets.
    if (goals === undefined && isFar && state === "silent" && isCutOff !== true) return "waiting";
    return (isCutOff === true && (cable.revealsCutOff || goals === "met") ? UNWANTED : WANTED)[state];
  });
  const isUnanswered = cable.hosts
    .slice(1)
    .some(({ state }, index) => state === "silent" && others[index] !== "asleep");
  const hasFault = goals === "open" || isCramped(cable) || isUnanswered || others.includes("angry");
  const isIdle = goals === undefined && !cable.isLoop && cable.hosts.every(({ state }) => state === "idle");
  return [hasFault || isIdle ? "waiting" : "delighted", ...others];
}
