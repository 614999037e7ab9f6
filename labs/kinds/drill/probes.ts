// Writes the probes of a patch. One that never succeeds would stall every rollout, so its port needs evidence or a warning.
import type { Api } from "@workbook/engine";
import { probeCaveats } from "./caveats.ts";
import { without } from "./manifest.ts";
import type { Proposal, Remedy } from "./patches/patches.ts";
import { containerPatch } from "./pod-patches.ts";
import { declaredTcpPorts, doubtfulPortsOf, namesPort } from "./ports.ts";
import { SLOWDOWN } from "./reduce.ts";
import { ADDED_PROBE_PERIOD_SECONDS, callsItself, holdsData } from "./state.ts";
import { probedPort, runningContainers, type Subject, type Target } from "./subject.ts";
import { type DrillSentence, sentence } from "./text/catalog.ts";

export function readinessRemedy(subject: Subject, target: Target): Remedy {
  const reason = reasonAgainstPort(subject, target);
  if (reason !== undefined) return reason;
  if (holdsData(subject) && (subject.desired > 1 || callsItself(subject))) return sentence("noPatchBootstrap");
  const { container, containerPort: port } = target;
  const hasCommand = container.readinessProbe !== undefined;
  const probe = { ...(hasCommand && { exec: null }), tcpSocket: { port }, periodSeconds: ADDED_PROBE_PERIOD_SECONDS };
  const facts = { container: container.name, port };
  return {
    patch: [containerPatch(subject, container, { readinessProbe: probe })],
    changes: [sentence("change readiness", facts)],
    caveats: [...probeCaveats(subject, target), ...(hasCommand ? [sentence("caveat replaced command", facts)] : [])],
  };
}

/** A new probe copies the liveness probe, unless that would repeat a wrong port. */
export function startupRemedy(subject: Subject, target: Target): Remedy {
  const { container } = target;
  if (container.startupProbe !== undefined) return patientProbe(subject, target, {});
  const port = probedPort(container, container.livenessProbe);
  if (port !== undefined && doubtfulPortsOf(subject).includes(port)) return sentence("noPatchProbePort", { port });
  const remedy = copyOfLivenessProbe(subject, target);
  const declared = declaredTcpPorts(subject.pod);
  if (!("patch" in remedy) || port === undefined || declared.length === 0 || declared.includes(port)) return remedy;
  const caveat = sentence("caveat port", { container: container.name, port });
  return { ...remedy, caveats: [caveat, ...(remedy.caveats ?? [])] };
}

/** A command or a header may hold a credential, which must not enter a report, so such a probe becomes a test of its port. */
function copyOfLivenessProbe(subject: Subject, target: Target): Remedy {
  const { name, livenessProbe = {} } = target.container;
  const copy = { ...without(livenessProbe, ["initialDelaySeconds"]), periodSeconds: ADDED_PROBE_PERIOD_SECONDS };
  const { exec, httpGet } = livenessProbe;
  if (exec === undefined && httpGet?.httpHeaders === undefined) return patientProbe(subject, target, copy);
  const { host, port = target.containerPort } = httpGet ?? {};
  const tcpSocket = { ...(host !== undefined && { host }), port };
  const proposal = patientProbe(subject, target, { ...without(copy, ["exec", "httpGet"]), tcpSocket });
  const onlyPort = sentence("caveat only port", { container: name, port });
  if (exec === undefined) return { ...proposal, caveats: [onlyPort] };
  return reasonAgainstPort(subject, target) ?? { ...proposal, caveats: [...probeCaveats(subject, target), onlyPort] };
}

/** Sets these fields of the startup probe, and lets it wait twice as long as the slow start takes. */
function patientProbe(subject: Subject, { container, startSeconds }: Target, fields: Api.Probe): Proposal {
  const periodSeconds = (container.startupProbe ?? fields).periodSeconds || 10;
  const periods = Math.ceil((2 * SLOWDOWN * startSeconds) / periodSeconds);
  return {
    patch: [containerPatch(subject, container, { startupProbe: { ...fields, failureThreshold: periods + 1 } })],
    changes: [
      sentence("change startup", { container: container.name, seconds: periodSeconds * periods, startSeconds }),
    ],
  };
}

function reasonAgainstPort(
  { pod }: Subject,
  { service, container, containerPort: port }: Target,
): DrillSentence | undefined {
  const declaresPorts = runningContainers(pod).some(({ ports = [] }) => ports.length > 0);
  const isContradicted = declaresPorts && !declaredTcpPorts(pod).includes(port);
  // A headless Service may exist only to give a worker a name, and then its port is a placeholder.
  const mayBePlaceholder = service.object.spec.clusterIP === "None" && !namesPort(pod, port);
  if (isContradicted || mayBePlaceholder) return sentence("noPatchProbePort", { port });
  const [program = ""] = container.command ?? [];
  const isFromVolume = container.volumeMounts?.some(({ mountPath }) =>
    program.startsWith(`${mountPath.replace(/\/$/, "")}/`),
  );
  return isFromVolume === true ? sentence("noPatchWrapper", { container: container.name, port }) : undefined;
}
