// Requests with curl to the API server or to a kubelet, and the events that the audit log has of each.
import { exec, type World } from "@workbook/engine";
import type { RecordedRun } from "../../contract.ts";
import type { Attempt, AuditRecord } from "./trip.ts";

interface AuditEvent {
  readonly stage: string;
  readonly requestURI: string;
  readonly verb: string;
  readonly user: { readonly username?: string };
  readonly objectRef?: { readonly resource: string };
  readonly responseStatus?: { readonly code: number };
  readonly responseObject?: { readonly data?: Readonly<Record<string, string>> };
}

const KUBELET_PORT = "10250";
const REFUSING_STAGES: Readonly<Record<string, string>> = { 401: "authentication", 403: "authorization" };

function eventsIn(world: World): readonly AuditEvent[] {
  const path = "$(grep audit-log-path= /etc/kubernetes/manifests/kube-apiserver.yaml | cut -d= -f2)";
  const { stdout, exitCode } = exec(world, `ssh control-plane 'cat "${path}"'`);
  if (exitCode !== 0) throw new Error("the gates of an audit need an API server with --audit-log-path");
  return stdout
    .split("\n")
    .filter((line) => line !== "")
    .map((line) => JSON.parse(line) as AuditEvent);
}

function recordOf({ user, verb, objectRef, responseStatus, responseObject }: AuditEvent): AuditRecord {
  return {
    user: user.username ?? "",
    request: `${verb} ${objectRef?.resource ?? ""} → ${responseStatus?.code ?? ""}`,
    data: Object.entries(responseObject?.data ?? {}).map(([key, value]) => `${key}: ${value}`),
  };
}

export function auditAttempts({ start, execution }: RecordedRun): readonly Attempt[] {
  const events = eventsIn(execution.world).slice(eventsIn(start).length);
  return execution.commands.flatMap(({ line }, index) => {
    const [, port, path] = /https:\/\/[^:/]+:(\d+)(\S+)/.exec(line) ?? [];
    if (path === undefined) return [];
    const code = execution.results[index]?.stdout.trim() ?? "";
    if (code !== "200" && REFUSING_STAGES[code] === undefined)
      throw new Error(`the gates of an audit need curl to print 200, 401 or 403, but it printed "${code}"`);
    const server = port === KUBELET_PORT ? "kubelet" : "api";
    const stage = REFUSING_STAGES[code];
    return {
      subject: path.replace(/.*\//, ""),
      to: { name: server },
      checks: Object.values(REFUSING_STAGES).map((id) => ({ id: `${server}-${id}` })),
      refusedBy: stage === undefined ? undefined : `${server}-${stage}`,
      response: code,
      records: events.filter((event) => event.requestURI === path && event.stage !== "RequestReceived").map(recordOf),
    };
  });
}
