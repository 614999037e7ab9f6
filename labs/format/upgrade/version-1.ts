// `workbook.lab/v1` has its texts in `lab.yaml`, and other defaults. It is read as a lab of version 2 that spells them out.
import type { Lab } from "../../model/lab.ts";
import type { CheckSpec, ClusterSettings, ConditionSpec, LabSpec } from "../spec.ts";
import type { LabText } from "../text.ts";
import { omitUndefined } from "../omit-undefined.ts";
import type { OlderFault } from "./spellings.ts";

export interface SpecV1 extends Omit<LabSpec, "cluster" | "faults" | "checks"> {
  readonly cluster?: ClusterSettings & { readonly networkPolicies?: boolean };
  readonly faults?: readonly (Omit<OlderFault, "id"> & { readonly says: string })[];
  readonly checks: readonly CheckV1[];
  readonly hints?: readonly string[];
}

interface CheckV1 extends Omit<CheckSpec, "conditions"> {
  readonly title: string;
  readonly proves?: string;
  readonly conditions: readonly (ConditionSpec & { readonly expected: string; readonly hint?: string })[];
}

/** Gives the Pods of the set-up time to start before the learner sees the cluster. */
const WAIT_FOR_PODS = "sleep 45";

const faultId = (index: number): string => `fault-${index + 1}`;
const messageId = (check: string, index: number): string => `${check}/${index + 1}`;

export function upgradedSpec(v1: SpecV1, files: readonly string[]): LabSpec {
  const { setUp = [], settleSeconds = 60, mayUse = [], faults = [] } = v1;
  const { networkPolicies = true, nodes = {}, addOns = [], ...cluster } = v1.cluster ?? {};
  const labeled = Object.entries(nodes).map(([name, node]) => [name, { labels: {}, ...node }] as const);
  const policies = networkPolicies ? "enforced" : "ignored";
  return {
    ...v1,
    settleSeconds,
    mayUse,
    files: files.toSorted(),
    setUp: [...setUp, WAIT_FOR_PODS],
    cluster: { ...cluster, addOns, policies, nodes: Object.fromEntries(labeled) },
    faults: faults.map((fault, index) => ({ ...fault, id: faultId(index) })),
    checks: v1.checks.map((check) => ({
      guard: false,
      ...check,
      conditions: check.conditions.map((condition, index) => ({ ...condition, message: messageId(check.id, index) })),
    })),
  };
}

export function upgradedText({ checks, faults = [], hints = [] }: SpecV1): LabText {
  const messages = checks.flatMap(({ id, conditions }) =>
    conditions.map(({ expected, hint = "" }, index) => [messageId(id, index), { expected, next: hint }] as const),
  );
  return {
    hints,
    checks: Object.fromEntries(checks.map(({ id, title, proves }) => [id, { title, ...omitUndefined({ proves }) }])),
    messages: Object.fromEntries(messages),
    story: Object.fromEntries(faults.map(({ says }, index) => [faultId(index), says])),
  };
}

/** What the hash in a lock file has always covered. The wording is left out, so that a teacher can improve it. */
export function pinnedFields({ hints: _hints, faults = [], checks, ...rest }: SpecV1): Partial<Lab> {
  const rules = {
    ...rest,
    faults: faults.map(({ says: _says, ...fault }) => fault),
    checks: checks.map(({ title: _title, proves: _proves, conditions, ...check }) => ({
      ...check,
      conditions: conditions.map(({ expected: _expected, observed: _observed, hint: _hint, ...rule }) => rule),
    })),
  };
  return { rules, takesCommands: rest.answer === "commands" };
}
