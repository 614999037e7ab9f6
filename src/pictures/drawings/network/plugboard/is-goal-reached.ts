// Decides from the plugboard drawing's own data whether its option `goal` is reached. This only tells whether the
// picture of an ungraded cluster shows trouble. The lab's checks decide the grade.
import { isStuck, leaksOf, type Plugboard, replies, targetsOf, UNSEEN } from "./model.ts";

type Board = Omit<Plugboard, "isReached">;

export function isGoalReached(board: Board): boolean {
  // `lostPods` counts the Pods with which the lab began, and that are gone.
  const { goal, pods, lostPods, nodes } = board;
  switch (goal) {
    case "stuck":
      // The task is to keep a Pod from starting on the first node, `home`, which must still look healthy.
      return nodes.home.isReady && pods.some(isStuck);
    case "deletion":
      // The task is to delete one Pod, and leave the others working.
      return lostPods === 1 && isHealthy(board);
    case "replies":
      return lostPods === 0 && isHealthy(board);
  }
}

/** Whether all Pods reply, and the IPAM plugin has reserved exactly their addresses. */
function isHealthy(board: Board): boolean {
  const { pods, installation } = board;
  const { chain: cniFiles, reservations } = installation;
  // A reservation is a file whose name is an address. The list has one entry for each address, reserved or not.
  const hasLeak = leaksOf(board).length > 0;
  const lacksReservation = reservations.some(({ name, exists }) => !exists && pods.some((pod) => pod.address === name));
  // A lab hides the CNI configuration or plugins only until the learner has found the fault in them.
  const hasHiddenFault = cniFiles.some(({ name }) => name === UNSEEN);
  return pods.length > 0 && targetsOf(board).every(replies) && !hasLeak && !lacksReservation && !hasHiddenFault;
}
