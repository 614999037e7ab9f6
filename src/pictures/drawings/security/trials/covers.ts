// What tells the learner why a trial ends as it does.
import { patternOf, type PictureTrial } from "@workbook/labs";
import { allOf, POLICY_RULES, printed, quoting, reading } from "../../reading/clues.ts";
import type { Clue } from "../../reading/sight.ts";

export interface Evidence {
  readonly clues: readonly Clue[];
  /** The command that a "?" offers. */
  readonly look: string | undefined;
}

export const POLICY_EVIDENCE: Evidence = {
  clues: [POLICY_RULES],
  look: "kubectl describe networkpolicies -A",
};

/** A binding names the user or one of their groups. */
export function roleEvidence(user: string, namespace: string): Evidence {
  const name = user.replace(/.*:/, "");
  return {
    clues: [
      { command: reading("roles"), shows: [/SERVICEACCOUNTS|subjects|verbs|No resources/i] },
      { command: allOf("can-i", "--list", name) },
    ],
    look: `kubectl get rolebindings,clusterrolebindings -o wide ${namespace === "*" ? "-A" : `-n ${namespace}`}`,
  };
}

export function replyEvidence(reply: string | undefined, { look, findings }: PictureTrial): Evidence {
  return reply ? { clues: [quoting(reply)], look } : { clues: [], look: findings && look };
}

/** A learner who inspects the cause need not also repeat the trial. */
export function otherClues({ otherLooks, findings = [] }: PictureTrial): readonly Clue[] {
  const looks = otherLooks === undefined ? [] : [{ command: patternOf(otherLooks) }];
  return [...looks, ...findings.map(({ shows }) => findingClue(shows))];
}

export function findingClue(shows: string): Clue {
  return printed(patternOf(shows));
}
