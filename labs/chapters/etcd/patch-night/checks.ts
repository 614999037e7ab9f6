import type { KeyCall, World } from "@workbook/engine";
import { ruleFailure } from "../../../checks/objects.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { hasQuorumIn, salesIn, stockIn } from "../teapots.ts";

const PATCHED = "etcd-2";

export const code: LabCode = {
  checks: {
    spare: atTheEnd(({ world }) => {
      const { members, absent } = stockIn(world);
      if (members.some(({ isVoter }) => !isVoter)) return ruleFailure("removed");
      if (!hasQuorumIn(world)) return ruleFailure("no-quorum");
      return absent.some(({ isVoter }) => isVoter) ? ruleFailure("spare") : undefined;
    }),
    stopped: atTheEnd(({ world }) => {
      if (writesWithoutMember(world).some(({ value }) => value === "0")) return undefined;
      const { members } = stockIn(world);
      if (!hasQuorumIn(world)) return ruleFailure("no-quorum");
      const patched = members.find(({ name }) => name === PATCHED);
      return patched?.state === "stopped" ? undefined : ruleFailure("stopped");
    }),
    sold: atTheEnd(({ world }) => {
      const writes = writesWithoutMember(world);
      if (writes.length === 0) return ruleFailure("sold");
      const isSoldOut = writes.some(({ value }) => value === "0") && salesIn(world).at(-1)?.value === "0";
      return isSoldOut ? undefined : ruleFailure("miscounted");
    }),
  },
  diagnoses: [
    {
      reason: "bad-id",
      checks: ["spare"],
      fits: ({ ran }, { reason }) =>
        reason === "spare" && ran.some(({ stderr }) => /member (?:ID|not found)/.test(stderr)),
    },
    {
      reason: "ghost",
      checks: ["spare"],
      fits: ({ ran }, { reason }) => reason === "spare" && ran.some(({ stdout }) => stdout.includes("unstarted")),
    },
  ],
};

function writesWithoutMember(world: World): readonly KeyCall[] {
  const isListed = stockIn(world).members.some(({ name, isVoter }) => name === PATCHED && isVoter);
  return salesIn(world).filter(({ stopped }) => isListed && stopped.includes(PATCHED));
}
