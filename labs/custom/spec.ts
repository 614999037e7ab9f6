import type { AddOn, OutsideSpec, Taint } from "@workbook/engine";

type Labels = Readonly<Record<string, string>>;

/** The contents of a valid `lab.yaml`. `schema.ts` describes each field. */
export interface LabSpec {
  readonly version?: number;
  readonly seed?: number;
  readonly answer: "files" | "commands";
  readonly cluster?: ClusterSettings;
  readonly setUp?: readonly string[];
  readonly editable?: readonly string[];
  readonly apply?: readonly string[];
  readonly mayChange?: readonly string[];
  readonly mayUse?: readonly string[];
  readonly settleSeconds?: number;
  readonly durationSeconds?: number;
  readonly schedules?: number;
  readonly traffic?: readonly ClientSpec[];
  readonly faults?: readonly FaultSpec[];
  readonly checks: readonly CheckSpec[];
  readonly hints?: readonly string[];
}

export interface ClusterSettings {
  readonly workers?: number;
  readonly nodes?: Readonly<Record<string, NodeSettings>>;
  readonly kubeadm?: boolean;
  readonly addOns?: readonly AddOn[];
  readonly networkPolicies?: boolean;
  readonly loadBalancers?: readonly string[];
  readonly outside?: readonly OutsideSpec[];
}

interface NodeSettings {
  readonly labels?: Labels;
  readonly taints?: readonly Taint[];
  readonly cpuMilli?: number;
  readonly memoryBytes?: number;
}

export interface ClientSpec {
  readonly name: string;
  readonly service: string;
  readonly namespace?: string;
  readonly port: number;
  readonly path?: string;
  readonly node?: string;
  readonly requestsPerSecond?: number;
}

export interface FaultSpec {
  readonly atSeconds: number;
  readonly jitterSeconds?: number;
  readonly forSeconds?: number;
  readonly says: string;
  readonly command?: string;
  readonly crashNode?: string;
  readonly container?: { readonly selector: Labels; readonly namespace?: string; readonly change: string };
  readonly outside?: { readonly name: string; readonly condition: "hung" | "down" };
  readonly cut?: Link;
  readonly delay?: Link & { readonly millis: number };
}

interface Link {
  readonly from: string;
  readonly to: string;
}

export interface CheckSpec {
  readonly id: string;
  readonly title: string;
  readonly proves?: string;
  readonly points?: number;
  readonly guard?: boolean;
  readonly when?: "end" | "always" | "eventually" | "never";
  readonly withinSeconds?: number;
  readonly conditions: readonly ConditionSpec[];
}

export interface ConditionSpec {
  readonly object?: string;
  readonly objects?: string;
  readonly command?: string;
  readonly traffic?: string;
  readonly namespace?: string;
  readonly selector?: Labels;
  readonly absent?: boolean;
  readonly fails?: boolean;
  readonly contains?: string;
  readonly maxFailed?: number;
  readonly cel?: string;
  readonly after?: readonly string[];
  readonly expected: string;
  readonly observed?: string;
  readonly hint?: string;
}

/** What a condition can look at, with the fields and the CEL variables that go with each. */
export const SUBJECTS = {
  object: { fields: ["namespace", "absent"], variables: ["object"] },
  objects: { fields: ["namespace", "selector"], variables: ["objects"] },
  command: { fields: ["fails", "contains"], variables: ["stdout", "stderr", "exitCode"] },
  traffic: { fields: ["maxFailed"], variables: ["requests", "failed"] },
} as const;

export const FAULT_KINDS = ["command", "crashNode", "container", "outside", "cut", "delay"] as const;
