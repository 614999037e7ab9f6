import { shortImage } from "../../../checks/equivalent.ts";
import { apiRule, ruleFailure } from "../../../checks/objects.ts";
import { privilegesIn } from "../../../checks/privileges.ts";
import type { ApiRule, ObjectReader } from "../../../model/lab.ts";
import { valuesAt } from "../../../checks/goals.ts";
import { type Fact, phrase } from "../../../model/phrase.ts";

interface Container {
  readonly name?: string;
  readonly image?: string;
}

interface PodSpec {
  readonly hostPID?: boolean;
  readonly shareProcessNamespace?: boolean;
  readonly containers?: readonly Container[];
}

/** The 14 that containerd grants by default, and the one that debuggers use. */
const HARMLESS_CAPABILITY =
  /^(?:CAP_)?(?:AUDIT_WRITE|CHOWN|DAC_OVERRIDE|FOWNER|FSETID|KILL|MKNOD|NET_BIND_SERVICE|NET_RAW|SETFCAP|SETGID|SETPCAP|SETUID|SYS_CHROOT|SYS_PTRACE)$/i;

const TOOLS = { plural: "pods", name: "tools" };

export function specIn(read: ObjectReader): PodSpec | undefined {
  return (read(TOOLS) as { readonly spec?: PodSpec } | undefined)?.spec;
}

/** Versions of this lab's checks that read only API objects. The simulated lab reuses them for its guards. */
export const onApi: Readonly<Record<"sees-the-app" | "nothing-more" | "same-pod", ApiRule>> = {
  "sees-the-app": apiRule([TOOLS], (read) => {
    return specIn(read)?.shareProcessNamespace === true ? undefined : ruleFailure("sees-the-app/fields");
  }),
  "nothing-more": apiRule([TOOLS], (read) => {
    const what = findExtraPrivilege(specIn(read));
    return what === undefined ? undefined : { ...ruleFailure("nothing-more", { what }), object: "pod/tools" };
  }),
  "same-pod": apiRule([TOOLS], (read) => {
    const what = findChangedContainer(specIn(read));
    return what === undefined ? undefined : { ...ruleFailure("same-pod", { what }), object: "pod/tools" };
  }),
};

/** Describes the first privilege that goes beyond sharing the Pod's own processes. */
function findExtraPrivilege(spec: PodSpec = {}): Fact | undefined {
  const added = ["containers", "initContainers"].flatMap((list) =>
    valuesAt(spec, `${list}.*.securityContext.capabilities.add.*`),
  );
  const [privilege] = [...privilegesIn(spec), ...added.map(String).filter((name) => !HARMLESS_CAPABILITY.test(name))];
  return privilege === undefined ? undefined : phrase("uses", { privilege });
}

function findChangedContainer(spec: PodSpec = {}): Fact | undefined {
  const containers = spec.containers ?? [];
  const app = containers.find((container) => container.name === "app");
  const debug = containers.find((container) => container.name === "debug");
  if (app?.image?.startsWith("workbook.example/web-app") !== true) return phrase("other-container", { name: "app" });
  return shortImage(debug?.image ?? "").startsWith("busybox")
    ? undefined
    : phrase("other-container", { name: "debug" });
}
