// What a workload's annotations declare, because its manifest cannot show it.
import { fieldAt, type Manifest } from "./manifest.ts";
import { type DrillSentence, sentence } from "./text/catalog.ts";

const REPLICATION = "workbook.example/replication";
const SHUTDOWN_DELAY = "workbook.example/shutdown-delay-seconds";

const FORMS = [
  { annotation: REPLICATION, form: /^(?:single|safe)$/, message: "badReplication" },
  { annotation: SHUTDOWN_DELAY, form: /^\d{1,4}$/, message: "badShutdownDelay" },
] as const;

/** Whether only one Pod may run at a time, or any number. */
export function declaredReplication(workload: Manifest): "single" | "safe" | undefined {
  const value = annotationOf(workload, REPLICATION);
  return value === "single" || value === "safe" ? value : undefined;
}

/** How long the application, or its own hook, goes on accepting requests once it is told to stop. */
export function shutdownDelayOf(workload: Manifest): number {
  return Number(annotationOf(workload, SHUTDOWN_DELAY) ?? 0);
}

export function annotationProblemOf(workload: Manifest): DrillSentence | undefined {
  const wrong = FORMS.find(({ annotation, form }) => {
    const value = annotationOf(workload, annotation);
    return value !== undefined && !form.test(String(value));
  });
  return wrong && sentence(wrong.message);
}

/** Many charts can annotate only the Pods. */
function annotationOf({ object }: Manifest, name: string): unknown {
  return (
    fieldAt(object.metadata, "annotations", name) ?? fieldAt(object.spec, "template", "metadata", "annotations", name)
  );
}
