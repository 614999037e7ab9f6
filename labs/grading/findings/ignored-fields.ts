// Some fields that the simulation ignores have so narrow an effect that most failures cannot be due to them. Any field
// that is not listed here may explain any failure.
import type { NotSimulated } from "@workbook/engine";
import type { Check } from "../../model/lab.ts";
import type { Finding } from "../../model/report.ts";

interface NarrowField {
  /** Matches the kind of its object, followed by its path. */
  readonly field: RegExp;
  /** It acts only on requests that the ingress controller forwards. */
  readonly needsForwarding?: true;
  /** A check that depends on it has such words in its conditions or in its finding. */
  readonly subject?: RegExp;
}

const NARROW_FIELDS: readonly NarrowField[] = [
  {
    field: /^HTTPRoute .*\.timeouts |^Ingress .*-timeout\]/,
    needsForwarding: true,
    subject: /\b504\b|Gateway Time|time_total|curl.* -(?:\w*m|-max-time)|wget.* -(?:\w*T|-timeout)/,
  },
  {
    field: /^HTTPRoute .*\.(?:responseHeaderModifier|cors) |^Ingress .*\/(?:enable-)?(?:cors|hsts)/,
    subject:
      /Header|header|--head|OPTIONS|\b30[1278]\b|curl.* -(?:[a-zA-Z]*[iIvDL]|-include|-verbose|-location)|wget.* -(?:\w*S|-server)/,
  },
  { field: /^HTTPRoute .*\.(?:requestHeaderModifier|requestMirror|urlRewrite) /, needsForwarding: true },
  { field: /^Ingress .*\/proxy-body-size\]/, subject: /\b413\b|too large/i },
  { field: /^ValidatingAdmissionPolicy.*(?:auditAnnotations|: Audit) /, subject: /audit/i },
];

interface Failures {
  readonly failed: readonly Finding[];
  readonly checks: readonly Check[];
  readonly isBehindIngress: boolean;
}

export function isUnrelatedField({ command, what }: NotSimulated, failures: Failures): boolean {
  const { needsForwarding, subject } = NARROW_FIELDS.find(({ field }) => field.test(`${command} ${what}`)) ?? {};
  if (needsForwarding === true && !failures.isBehindIngress) return true;
  const evidence = [
    ...failures.failed.map(({ reason, facts }) => [reason, facts]),
    ...failures.checks.flatMap(({ conditions = [] }) => conditions),
  ];
  return subject !== undefined && !evidence.some((part) => subject.test(JSON.stringify(part)));
}
