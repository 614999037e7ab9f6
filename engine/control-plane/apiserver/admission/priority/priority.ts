// Follows kubernetes v1.36 plugin/pkg/admission/priority/admission.go.
import type { PriorityClass } from "../../../../api/generated/types.ts";
import type { KubernetesObject } from "../../../../api/object.ts";
import type { Status } from "../../../../api/status.ts";
import { get, values } from "../../../../foundations/kernel/sorted-map.ts";
import { collectionAt, type ServerTurn } from "../../state.ts";
import type { Admission, AdmissionPlugin } from "../plugin.ts";
import { isAboutPod, refuse } from "../refuse.ts";

interface PodPriority {
  readonly priorityClassName?: string;
  readonly priority?: number;
  readonly preemptionPolicy?: string;
}

/** Turns the name of a priority class into a number. */
export const priority: AdmissionPlugin = {
  name: "Priority",
  mutate: (turn, admission) => {
    if (!isAboutPod(admission)) return admission.object;
    if (admission.operation === "CREATE") return resolvePriority(turn, admission);
    return preservePriority(admission);
  },
  validate: (turn, admission) => {
    if (admission.call.served.prefix !== "priorityclasses") return undefined;
    return admission.operation === "DELETE"
      ? rejectSystemClassDeletion(admission)
      : rejectSecondDefault(turn, admission);
  },
};

/** An update that leaves the priority out keeps it. */
function preservePriority(admission: Admission): KubernetesObject {
  const { object, old } = admission;
  const spec = (object.spec ?? {}) as PodPriority;
  const before = (old?.spec ?? {}) as PodPriority;
  if (admission.operation !== "UPDATE") return object;
  const missing = (["priority", "preemptionPolicy"] as const).filter(
    (key) => spec[key] === undefined && before[key] !== undefined,
  );
  if (missing.length === 0) return object;
  return { ...object, spec: { ...spec, ...Object.fromEntries(missing.map((key) => [key, before[key]])) } };
}

function resolvePriority(turn: ServerTurn, admission: Admission): KubernetesObject | Status {
  const { object } = admission;
  const spec = (object.spec ?? {}) as PodPriority;
  const name = spec.priorityClassName ?? "";
  const classes = collectionAt(turn.state, "priorityclasses").objects;
  const priorityClass = (name === "" ? values(classes).find(isDefault) : get(classes, name)) as
    | PriorityClass
    | undefined;
  if (name !== "" && priorityClass === undefined)
    return refuse(admission, `no PriorityClass with name ${name} was found`);
  const value = priorityClass?.value ?? 0;
  const policy = priorityClass?.preemptionPolicy ?? "PreemptLowerPriority";
  const problem = conflictWithClass(spec, { value, policy });
  if (problem !== undefined) return refuse(admission, problem);
  const className =
    name === "" && priorityClass !== undefined ? { priorityClassName: priorityClass.metadata.name ?? "" } : {};
  return { ...object, spec: { ...spec, ...className, priority: value, preemptionPolicy: policy } };
}

/** A Pod may not set a priority or preemption policy that differs from its class's. */
function conflictWithClass(
  spec: PodPriority,
  computed: { readonly value: number; readonly policy: string },
): string | undefined {
  const { value, policy } = computed;
  const tail = "from the given PriorityClass name";
  if (spec.priority !== undefined && spec.priority !== value) {
    return `the integer value of priority (${String(spec.priority)}) must not be provided in pod spec; priority admission controller computed ${String(value)} ${tail}`;
  }
  if (spec.preemptionPolicy === undefined || spec.preemptionPolicy === policy) return undefined;
  return `the string value of PreemptionPolicy (${spec.preemptionPolicy}) must not be provided in pod spec; priority admission controller computed ${policy} ${tail}`;
}

function isDefault(object: KubernetesObject): boolean {
  return (object as PriorityClass).globalDefault === true;
}

/** Source: pkg/registry/scheduling/priorityclass/storage/storage.go Delete. */
function rejectSystemClassDeletion(admission: Admission): Status | undefined {
  const isSystem = admission.object.metadata.name?.startsWith("system-") === true;
  return isSystem ? refuse(admission, "this is a system priority class and cannot be deleted") : undefined;
}

function rejectSecondDefault(turn: ServerTurn, admission: Admission): Status | undefined {
  if (!isDefault(admission.object)) return undefined;
  const other = values(collectionAt(turn.state, "priorityclasses").objects).find(isDefault);
  if (other === undefined || other.metadata.name === admission.object.metadata.name) return undefined;
  return refuse(
    admission,
    `PriorityClass ${other.metadata.name} is already marked as default. Only one default can exist`,
  );
}
