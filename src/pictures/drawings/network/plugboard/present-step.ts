// A task with a fault in the routes and another in the address files is drawn one fault at a time.
import { type Plugboard, replies, UNSEEN } from "./model.ts";

/** The routes come first. The files follow once every Pod with an address replies, or the learner has looked into them. */
export function forPresentStep(board: Plugboard): Plugboard {
  const { show, pods, installation, isReached } = board;
  if (!show.includes("routes") || !show.includes("files")) return board;
  const areRoutesRight = pods.every((pod) => pod.address === undefined || replies(pod));
  const ids = [...installation.reservations, ...pods].map(({ sandbox }) => sandbox);
  const showsFiles = !isReached && (areRoutesRight || ids.some((id) => id !== undefined && id !== UNSEEN));
  if (showsFiles) return areRoutesRight ? { ...board, show: show.filter((detail) => detail !== "routes") } : board;
  return {
    ...board,
    show: show.filter((detail) => detail !== "files" && detail !== "sandboxes"),
    // The gap in the Pods' addresses would give the leaked one away.
    pods: pods.map((pod) => ({ ...pod, sandbox: undefined, address: isReached ? pod.address : pod.address && "" })),
  };
}
