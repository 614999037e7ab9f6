import type { Member, Quorum } from "./reader.ts";

interface Blame {
  /** The member that gets a ring. */
  readonly culprit: Member | undefined;
  /** Whether the write is red or green. One that succeeds at the price of a healthy member is neither. */
  readonly isJudged: boolean;
}

export function blameOf({ members, isWritten }: Quorum): Blame {
  const removed = members.find(({ state }) => state === "removed");
  return {
    culprit: removed ?? members.find(({ state, isVoter }) => state === "unstarted" && isVoter),
    isJudged: removed === undefined || !isWritten,
  };
}
