// A task with a fault in the routes and another in the address files is drawn one fault at a time.
import type { PresentGoal } from "../../contract.ts";
import { type Plugboard, replies, UNSEEN } from "./model.ts";

type PlugboardGoal = "routes" | "files";

export const plugboardGoal: PresentGoal<Plugboard, PlugboardGoal> = { find, reduce };

/** The routes come first. The files follow once every Pod with an address replies, and join them if the learner looks into them earlier. */
function find({ show, pods, installation, isReached }: Plugboard): PlugboardGoal | undefined {
  if (!show.includes("routes") || !show.includes("files")) return undefined;
  if (isReached) return "routes";
  if (pods.every((pod) => pod.address === undefined || replies(pod))) return "files";
  const ids = [...installation.reservations, ...pods].map(({ sandbox }) => sandbox);
  return ids.some((id) => id !== undefined && id !== UNSEEN) ? undefined : "routes";
}

function reduce(board: Plugboard, goal: PlugboardGoal): Plugboard {
  const { show, pods, isReached } = board;
  if (goal === "files") return { ...board, show: show.filter((detail) => detail !== "routes") };
  return {
    ...board,
    show: show.filter((detail) => detail !== "files" && detail !== "sandboxes"),
    // The gap in the Pods' addresses would give the leaked one away.
    pods: pods.map((pod) => ({ ...pod, sandbox: undefined, address: isReached ? pod.address : pod.address && "" })),
  };
}
