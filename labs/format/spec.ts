import type { ShopCustomers, NodeSpec, PolicyPeer, Topology } from "@workbook/engine";
import type { PermissionLimit } from "../model/permissions.ts";
import type { Lab, Play } from "../model/lab.ts";
import type { OrderedPair, Prediction, Tolerance } from "../model/prediction.ts";
import type { AmountRange } from "../checks/pod-amount.ts";
import type { ReplyRules } from "../model/progress.ts";
import type { TruthValue } from "../scenario/recording.ts";
import type { DataStep } from "../scenario/step.ts";
import type { Level } from "../model/level.ts";

type Labels = Readonly<Record<string, string>>;
type Names = readonly string[];

type SameAsInLab = "version" | "seed" | "kind" | "claims" | "setUp" | "simulatedOnly" | "prerequisites" | "picture";

/** The contents of a valid `lab.yaml`. `schema.ts` describes each field. */
export interface LabSpec
  extends
    Partial<
      Pick<Lab, SameAsInLab | "mustKeep" | "mustSurvive" | "mayUse" | "views" | "replayPictures" | "foundInCluster">
    >,
    Partial<Pick<Play, "schedules" | "parameters" | "idle">> {
  readonly answer: "files" | "commands" | "predictions";
  readonly cluster?: ClusterSettings;
  readonly reducedCluster?: boolean | "everyday" | Partial<Topology>;
  readonly files?: Names;
  readonly editable?: Names;
  readonly settle?: Names;
  readonly apply?: Names;
  readonly mayChange?: Names | "anything";
  readonly settleSeconds?: number;
  readonly settledWhen?: string;
  readonly durationSeconds?: number;
  readonly traffic?: readonly ClientSpec[];
  readonly customers?: readonly CustomersSpec[];
  readonly faults?: readonly FaultSpec[];
  readonly storyEvents?: Names;
  readonly predictions?: readonly (Prediction & { readonly answer?: TruthValue })[];
  readonly runs?: readonly RunSpec[];
  readonly reads?: Readonly<Record<string, ReadSpec | readonly ReadSpec[]>>;
  readonly checks: readonly CheckSpec[];
  readonly diagnoses?: readonly CauseSpec[];
  readonly level?: Level;
  readonly replies?: ReplyRules & { readonly milestones?: readonly MilestoneSpec[] };
  readonly project?: string;
  readonly continues?: string;
  readonly checkpoint?: "public" | "private";
  readonly amends?: Names;
  readonly retires?: Names;
  readonly whenPaged?: Names;
  readonly cleanUp?: Names;
  readonly year?: YearSpec;
  readonly days?: Readonly<Record<string, DaySpec>>;
}

interface YearSpec {
  readonly receiptSeconds?: number;
  readonly reportSeconds?: number;
  readonly setUp?: Names;
}

/** A bad day of a stage. */
export interface DaySpec extends Partial<Pick<Play, "schedules" | "parameters">> {
  readonly durationSeconds?: number;
  readonly traffic?: readonly ClientSpec[];
  readonly customers?: readonly CustomersSpec[];
  readonly faults?: readonly FaultSpec[];
  readonly whenPaged?: Names;
  readonly cleanUp?: Names;
}

interface CustomersSpec extends ShopCustomers {
  readonly atSeconds?: number;
}

export interface ClusterSettings extends Omit<Partial<Topology>, "nodes"> {
  readonly workers?: number;
  /** A string is either `bare` or a Kubernetes version. */
  readonly kubeadm?: boolean | string;
  readonly nodes?: Readonly<Record<string, Partial<NodeSpec>>> | readonly NodeSpec[];
}

export interface ClientSpec {
  readonly name: string;
  readonly service: string;
  readonly namespace?: string;
  readonly port: number;
  readonly path?: string;
  readonly node?: string;
  readonly requestsPerSecond?: number;
  readonly timeoutSeconds?: number;
  readonly keepAlive?: boolean;
}

export interface FaultSpec {
  readonly id?: string;
  readonly atSeconds: number;
  readonly jitterSeconds?: number;
  readonly forSeconds?: number;
  readonly steps?: readonly DataStep[];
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

export interface RunSpec {
  readonly each?: Cases;
  readonly start?: "opened" | readonly DataStep[];
  readonly steps: readonly StepSpec[];
}

export type StepSpec = DataStep | ObservationSpec | WaitSpec;

/** The cases of `each` by id. A case that is not a mapping is its own `value`. */
export type Cases =
  | readonly (string | number)[]
  | Readonly<Record<string, CaseValue | Readonly<Record<string, CaseValue>>>>;

type CaseValue = string | number | readonly unknown[];

export interface ObservationSpec {
  readonly each?: Cases;
  readonly observe: string;
  readonly cel?: string;
  readonly first?: string;
  readonly last?: string;
  readonly timeUntil?: string;
  readonly order?: Labels;
}

export interface WaitSpec {
  readonly until: string;
  readonly limitSeconds: number;
}

export interface CheckSpec {
  readonly id: string;
  readonly points?: number;
  readonly day?: string;
  readonly about?: string;
  readonly guard?: boolean;
  readonly scope?: boolean;
  readonly critical?: boolean;
  readonly quiet?: boolean;
  readonly code?: boolean;
  readonly when?: "end" | "always" | "eventually" | "never";
  readonly withinSeconds?: number;
  readonly conditions?: readonly ConditionSpec[];
  readonly prediction?: string;
  readonly rows?: Names;
  readonly columns?: Names;
  readonly tolerance?: Tolerance | Readonly<Record<string, Tolerance>>;
  readonly accepted?: Names;
  readonly before?: readonly OrderedPair[];
  readonly diagnoses?: readonly DiagnosisSpec[];
  readonly diagnosisTolerance?: number;
}

export interface DiagnosisSpec {
  readonly message?: string;
  readonly cell?: string;
  readonly answer?: string | number | Names;
  readonly pair?: OrderedPair;
  readonly misconception?: string;
}

/** A known cause of a failed check. */
export interface CauseSpec extends ConditionSpec {
  readonly message: string;
  readonly checks: Names;
  readonly replaces?: Names;
  readonly misconception?: string;
}

/** An ungraded condition, which is evaluated when its check fails. */
export interface MilestoneSpec extends ConditionSpec {
  readonly check: string;
  readonly message: string;
}

export interface ConditionSpec {
  readonly each?: Cases;
  readonly message?: string;
  readonly phrase?: string;
  readonly holds?: string;
  readonly read?: string;
  readonly serves?: string;
  readonly endpoints?: { readonly service: string; readonly pods: number };
  readonly unexposed?: string;
  readonly amount?: AmountRange;
  readonly noApiToken?: string;
  readonly serviceType?: string;
  readonly object?: string;
  readonly objects?: string;
  readonly command?: string;
  readonly traffic?: string;
  readonly shop?: ShopLimits;
  readonly permissions?: PermissionLimit;
  readonly connection?: Link & { readonly port: number };
  readonly ping?: Link & {
    readonly address?: string;
    readonly routers?: number;
    readonly without?: readonly ("nat" | "vxlan")[];
  };
  readonly policies?: {
    readonly from: readonly PolicyPeer[];
    readonly to: readonly PolicyPeer[];
    readonly without?: readonly PolicyPeer[];
    readonly open?: number | "all";
    readonly protocol?: "TCP" | "UDP";
    readonly except?: Names;
  };
  readonly namespace?: string;
  readonly selector?: Labels;
  readonly absent?: boolean;
  readonly field?: string;
  readonly equals?: string | number | boolean;
  readonly image?: string;
  readonly matches?: string;
  readonly fails?: boolean;
  readonly contains?: string;
  readonly maxFailed?: number;
  readonly cel?: string;
  readonly observed?: string;
  readonly after?: Names;
}

/** One way to look at something that the learner must find. */
export interface ReadSpec {
  readonly from: string | Names;
  readonly of?: string | Names;
  readonly matches?: string;
  readonly while?: ConditionSpec;
}

/** The CEL variables that describe the whole cluster. */
export const CLUSTER_VARIABLES = ["cluster", "ready", "traffic", "events"] as const;

/** What a condition can look at, with the fields and the CEL variables that go with each. */
export const SUBJECTS = {
  object: {
    fields: ["namespace", "absent", "field", "equals", "image", "matches", "cel", "observed"],
    variables: ["object", "json"],
  },
  objects: { fields: ["namespace", "selector", "cel", "observed"], variables: ["objects"] },
  command: { fields: ["fails", "contains", "matches", "cel", "observed"], variables: ["stdout", "stderr", "exitCode"] },
  traffic: { fields: ["maxFailed", "cel", "observed"], variables: ["requests", "failed"] },
  permissions: { fields: [], variables: [] },
  connection: { fields: ["fails"], variables: [] },
  policies: { fields: [], variables: [] },
  ping: { fields: [], variables: [] },
  holds: {
    fields: ["namespace", "observed"],
    variables: ["cluster", "ready", "traffic", "events", "commands", "last"],
  },
  read: { fields: [], variables: [] },
  shop: { fields: ["namespace"], variables: [] },
  serves: { fields: ["matches"], variables: [] },
  endpoints: { fields: [], variables: [] },
  unexposed: { fields: ["serviceType"], variables: [] },
  amount: { fields: ["namespace"], variables: [] },
  noApiToken: { fields: [], variables: [] },
} as const;

export const FAULT_KINDS = ["crashNode", "container", "outside", "cut", "delay"] as const;

/** The fields that a question of each kind needs, and those that its check may have. */
export const QUESTION_FIELDS: Readonly<Record<Prediction["kind"], readonly [question: Names, check: Names]>> = {
  choice: [["options"], []],
  many: [["options"], []],
  number: [["unit"], ["tolerance", "diagnosisTolerance"]],
  text: [[], ["accepted"]],
  order: [["steps"], ["before"]],
  classes: [["items", "classes"], []],
  table: [
    ["rows", "columns"],
    ["rows", "columns", "tolerance"],
  ],
};

/** The measures that must hold, each with its limits. A count that is left out is 0. */
export interface ShopLimits {
  readonly requests?: { readonly maxFailed?: number };
  readonly orders?: { readonly maxLost?: number };
  readonly receipts?: {
    readonly maxSeconds: number;
    readonly maxLost?: number;
    readonly maxRepeated?: number;
  };
  readonly report?: {
    readonly maxSeconds: number;
    readonly url?: string;
  };
  /** Counts only the orders of this last period. */
  readonly lastSeconds?: number;
}
