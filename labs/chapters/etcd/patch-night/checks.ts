import { ruleFailure } from "../../../checks/objects.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { hasQuorumIn, requireWrite, salesIn, stockIn } from "../teapots.ts";

export const code: LabCode = {
  checks: {
    spare: atTheEnd(({ world }) => {
      const { members, absent } = stockIn(world);
      if (members.some(({ isVoter }) => !isVoter)) return ruleFailure("removed");
      if (!hasQuorumIn(world)) return ruleFailure("no-quorum");
      return absent.some(({ isVoter }) => isVoter) ? ruleFailure("spare") : undefined;
    }),
    stopped: atTheEnd(({ world }) => {
      const { members } = stockIn(world);
      if (!hasQuorumIn(world)) return ruleFailure("no-quorum");
      const patched = members.find(({ name }) => name === "etcd-2");
      return patched?.state === "stopped" ? undefined : ruleFailure("stopped");
    }),
    sold: atTheEnd(({ world }) => {
      const isAnyOff = stockIn(world).members.some(({ state }) => state === "stopped");
      if (!isAnyOff || requireWrite(world) !== undefined) return ruleFailure("sold");
      return salesIn(world).at(-1)?.value === "0" ? undefined : ruleFailure("miscounted");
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
