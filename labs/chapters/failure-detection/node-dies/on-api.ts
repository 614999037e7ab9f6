import { apiRule, ruleFailure } from "../../../checks/objects.ts";
import { type PodTemplate, templateIn, type Toleration } from "../../../checks/template.ts";
import type { ApiRule, Failure } from "../../../model/lab.ts";

/**
 * The time from a crash to the taint. It varies because the last Lease renewal is up to 10 s old, and Leases are
 * checked every 5 s.
 */
const DETECTION_SECONDS = { from: 40, to: 56 };
const DEFAULT_TOLERATION_SECONDS = 300;
/** Source: the task: a new Pod within 200 s, and a node that is back after 100 s keeps its Pod. */
export const DEADLINE_SECONDS = 200;
const OUTAGE_SECONDS = 100;

const UNREACHABLE = "node.kubernetes.io/unreachable";

/** The checks that can be judged from the manifest alone. */
export const onApi: Readonly<Record<string, ApiRule>> = {
  sooner: tolerationRule((seconds, template) => {
    if (DETECTION_SECONDS.from + seconds < DEADLINE_SECONDS) return undefined;
    const toleratesNotReady = (template.tolerations ?? []).some(({ key }) => key === "node.kubernetes.io/not-ready");
    return toleratesNotReady && seconds === DEFAULT_TOLERATION_SECONDS
      ? ruleFailure("other-taint")
      : ruleFailure("sooner/fields", { seconds });
  }),
  patient: tolerationRule((seconds) =>
    DETECTION_SECONDS.to + seconds > OUTAGE_SECONDS ? undefined : ruleFailure("patient/fields", { seconds }),
  ),
};

function tolerationRule(judge: (seconds: number, template: PodTemplate) => Failure | undefined): ApiRule {
  return apiRule([{ plural: "deployments", name: "web" }], (read) => {
    const template = templateIn(read, "web");
    return judge(toleratedSeconds(template.tolerations ?? []), template);
  });
}

/** The shortest matching toleration applies. Source: pkg/controller/tainteviction, getMinTolerationTime. */
function toleratedSeconds(tolerations: readonly Toleration[]): number {
  const matching = tolerations.filter(
    ({ key = "", effect = "" }) => [UNREACHABLE, ""].includes(key) && ["NoExecute", ""].includes(effect),
  );
  if (matching.length === 0) return DEFAULT_TOLERATION_SECONDS;
  return Math.min(...matching.map(({ tolerationSeconds }) => tolerationSeconds ?? Number.POSITIVE_INFINITY));
}
