// Rewrites manifests so that the cluster behaves as if a misconception about termination were true.
import { type AsIf, everyPod, type Manifest } from "../../model/as-if.ts";

const GRACE_SECONDS = 30;
/** Longer than any hook or handler of the labs. */
const NO_LIMIT_SECONDS = 3600;

/** Extends each Pod's grace period by the duration of its longest preStop hook. */
export const graceAfterTheHook: AsIf = everyPod((spec) => {
  const hook = Math.max(0, ...containersIn(spec, "containers").map(hookSecondsOf));
  const grace = Number(spec["terminationGracePeriodSeconds"] ?? GRACE_SECONDS);
  return hook === 0 ? spec : { ...spec, terminationGracePeriodSeconds: grace + hook };
});

/** Gives each Pod with a preStop hook a grace period that never runs out. */
export const noLimitForHooks: AsIf = everyPod((spec) =>
  containersIn(spec, "containers").some((container) => hookSecondsOf(container) > 0)
    ? { ...spec, terminationGracePeriodSeconds: NO_LIMIT_SECONDS }
    : spec,
);

function containersIn(spec: Manifest, name: "containers" | "initContainers"): readonly Manifest[] {
  const containers = spec[name];
  return Array.isArray(containers) ? (containers as readonly Manifest[]) : [];
}

/** The labs' hooks are `exec: { command: [sleep, "20"] }` or `sleep: { seconds: 20 }`. */
function hookSecondsOf(container: Manifest): number {
  const hook = (container["lifecycle"] as Manifest | undefined)?.["preStop"] as Manifest | undefined;
  const command = (hook?.["exec"] as { readonly command?: readonly string[] } | undefined)?.command ?? [];
  const sleep = hook?.["sleep"] as { readonly seconds?: number } | undefined;
  return sleep?.seconds ?? (command[0] === "sleep" ? Number(command[1]) : 0);
}
