// Makes the lab of an incident: an application, the earlier changes, and the ticket.
import { withFormerManifests, type World } from "@workbook/engine";
import { resourceNamed } from "../../format/cluster.ts";
import type { ConditionSpec, LabSpec } from "../../format/spec.ts";
import type { Generated } from "../../templating/assemble.ts";
import type { DataFiles } from "../../templating/data-files.ts";
import type { Lab } from "../../model/lab.ts";
import type { LabCode } from "../../model/lab-code.ts";
import type { LabHistory } from "../../model/traits.ts";
import { substitute } from "../../scenario/placeholders.ts";
import type { Application } from "./application.ts";
import { applicationTextsOf } from "./application-texts.ts";
import { type CheckId, CHECKS, type SharedText, type WrongFix } from "./catalog.ts";
import type { Cause, Change } from "./change.ts";
import { checksOf, type NamedFix } from "./checks.ts";
import { hasKubeadmProbes, hasPast, isRevised } from "./generation.ts";
import { historyOf } from "./history.ts";
import { customersOf } from "./customers.ts";
import type { Gauge } from "./gauge.ts";
import { type LiveMap, liveMapOf } from "./live-map.ts";
import { measureOf } from "./measures/register.ts";
import { onCallTicket, symptomOf } from "./on-call.ts";
import type { IncidentPlan } from "./plan.ts";
import { readShapeText } from "./shape.ts";
import { hasTeam } from "./team/catalog.ts";
import { withDelivery } from "./team/delivery.ts";
import { withReportFunction } from "./team/report.ts";
import { teamParagraphs, withTeamTexts } from "./team/words.ts";
import { assembleIncident, type IncidentMonitor } from "./traits.ts";

export interface Incident extends Generated {
  readonly lab: IncidentLab;
  readonly plan: IncidentPlan;
  readonly application: Application;
  readonly symptom: string;
  readonly causes: readonly Cause[];
  readonly changes: readonly Change[];
  readonly fixes: readonly NamedFix[];
  /** The checks, with which `assembleIncident` makes the same lab from an edited `source`. */
  readonly code: LabCode;
}

interface IncidentLab extends Lab {
  /** If its health is not measured by requests: the history of its measure. Times count from `origin`. */
  readonly gauge?: (world: World, origin: number) => Gauge;
  /** The present state of what the commands since `start` have looked at. */
  readonly liveMap: (start: World, world: World) => LiveMap;
}

export function isIncident(generated: Generated): generated is Incident {
  return "causes" in generated;
}

const POINTS: Readonly<Record<CheckId, number>> = { restored: 4, lasting: 2, data: 2, protections: 2 };
const FRAGILE_POINTS: typeof POINTS = { ...POINTS, restored: 0, lasting: 6 };

/** A repair that loses data or removes a protection earns nothing for restoring the service. */
const CRITICAL_CHECKS: ReadonlySet<CheckId> = new Set(["data", "protections"]);

export function incidentOf(files: DataFiles, id: string, plan: IncidentPlan): Incident {
  const { application, causes, changes, setUp } = withDelivery(files, plan, historyOf(files, plan));
  const isTeam = hasTeam(plan.generation);
  const { latent, inManifest } = application.shape;
  const { forbidden = {}, editing = "", description: _description, ...texts } = readShapeText(files, causes[0]?.shape);
  const isOnCall = hasPast(plan.generation);
  const symptom = symptomOf(files, plan, causes);
  const fixes = [
    ...causes.flatMap((cause, index) => namedFixes(cause, index, application)),
    ...forbiddenFixes(application, causes, forbidden),
  ];
  const isFragile = latent.includes(symptom);
  // A small application may have no data.
  const hasData = plan.subject === undefined || application.shape.records !== undefined;
  const checks = CHECKS.filter((check) => hasData || check !== "data");
  const code = { checks: checksOf(checks, { application, causes, fixes, isFragile, isTeam }) };
  const spec = specOf({ application, setUp: isTeam ? withReportFunction(setUp) : setUp, checks, fixes, isFragile });
  const { task, goals, symptoms, past, assigned: _, onCall: _onCall, ...shared } = texts;
  const alone = { ...shared, simplified: simplificationsOf(plan, { past, ...shared }) };
  const text = isTeam ? { ...alone, ...withTeamTexts(files, application, alone) } : alone;
  const paragraphs = isTeam ? teamParagraphs(files, application, causes[0]?.shape) : [];
  const howToEdit = inManifest === undefined ? [] : [editing];
  const goal = [...paragraphs, ...howToEdit, causes.length > 1 ? goals.twoCauses : goals.oneCause].join("\n\n");
  const onCall = isOnCall ? onCallTicket(files, plan, { symptom, causes, goal }) : undefined;
  const ticket = {
    ...applicationTextsOf(files, plan),
    ...symptoms[symptom],
    goal,
    ...onCall,
    stuck: stuckWorkloadOf(plan, causes),
  };
  const fillTemplate = (template: string): string =>
    substitute(substitute(substitute(template, ticket), ticket), application.variables);
  const fixMessages = fixes.map(
    ({ message, fails, explanation }) =>
      [message, { expected: text.messages[fails]?.expected ?? "", next: explanation }] as const,
  );
  const { restored } = text.messages;
  const secondFault =
    restored === undefined || causes.length === 1
      ? {}
      : { restored: { ...restored, next: `${restored.next ?? ""} ${goals.twoCausesAdvice}` } };
  const titles = Object.fromEntries(Object.entries(text.checks).filter(([id]) => id in code.checks));
  const source = {
    id,
    spec,
    title: fillTemplate("<<title>>"),
    task: fillTemplate(task),
    text: substitute(
      { ...text, checks: titles, messages: { ...text.messages, ...secondFault, ...Object.fromEntries(fixMessages) } },
      application.variables,
    ),
    solution: { commands: repairOf(causes) },
    cases: casesOf(causes, application.delivery === undefined ? fixes : []),
  };
  const generated = assembleIncident(source, code);
  const lab = withMonitor(withManifestsOf(plan, generated.lab), application, plan);
  return { ...generated, lab, plan, application, symptom, causes, changes, fixes, code };
}

/** An incident on one subject names no generation, and never had the former probes. */
function withManifestsOf({ generation, subject }: IncidentPlan, lab: Lab): Lab {
  const isFormer = subject === undefined && !hasKubeadmProbes(generation);
  return isFormer ? { ...lab, cluster: withFormerManifests(lab.cluster) } : lab;
}

function stuckWorkloadOf({ subject }: IncidentPlan, [cause]: readonly Cause[]): string {
  return cause?.stuck ?? (subject === undefined ? "<<api>>" : "<<web>>");
}

function withMonitor(assembled: Lab, application: Application, { subject }: IncidentPlan): IncidentLab {
  const { gaugeOf } = measureOf(application);
  const monitor = (history: LabHistory): IncidentMonitor => ({
    customers: customersOf(history, lab.gauge?.(history.shown, history.origin)),
    liveMap: lab.liveMap(history.start, history.shown),
  });
  const lab: IncidentLab = {
    ...assembled,
    // Many clues are the last lines of the front end's log.
    ...(subject === undefined && { omitsProbeLogs: true }),
    traits: { ...assembled.traits, monitor },
    liveMap: (start, world) => liveMapOf(application, start, world),
    ...(gaugeOf && { gauge: (world, origin) => gaugeOf(application, world, origin) }),
  };
  return lab;
}

function simplificationsOf(
  { generation }: IncidentPlan,
  { past, simplified }: Pick<SharedText, "past" | "simplified">,
): SharedText["simplified"] {
  if (!hasPast(generation)) return simplified;
  return isRevised(generation) ? past.simplifiedWithLogs : past.simplified;
}

interface Stage extends Pick<Incident, "application" | "fixes"> {
  readonly setUp: readonly string[];
  readonly checks: readonly CheckId[];
  readonly isFragile: boolean;
}

function specOf({ application, setUp, checks, fixes, isFragile }: Stage): LabSpec {
  const points = isFragile ? FRAGILE_POINTS : POINTS;
  const forData = checks.includes("data") ? 0 : points.data;
  const prerequisites = isFragile ? ["restored", "lasting"] : ["restored"];
  return {
    answer: "commands",
    kind: "fault injection",
    mayChange: "anything",
    cluster: application.cluster,
    setUp,
    checks: checks.map((check) => ({
      id: check,
      code: true,
      points: points[check] + (check === "lasting" ? forData : 0),
      critical: CRITICAL_CHECKS.has(check),
    })),
    prerequisites: {
      lasting: ["restored"],
      ...Object.fromEntries(
        checks.filter((check) => CRITICAL_CHECKS.has(check)).map((check) => [`${check}:unverified`, prerequisites]),
      ),
    },
    // The check `protections` chooses its own message.
    diagnoses: fixes
      .filter(({ fails }) => fails !== "protections")
      .map(({ when, fails, message }) => ({ ...when, message, checks: [fails] })),
  };
}

/** The shortcuts that the shape forbids. Each is tried after the solution of the first cause, so that it alone is wrong. */
function forbiddenFixes(
  { shape, namespaces: [namespace = ""] }: Application,
  [first]: readonly Cause[],
  explanations: Readonly<Record<string, string>>,
): readonly NamedFix[] {
  return Object.entries(shape.forbidden ?? {}).map(([message, fix]) =>
    Object.assign({ cause: 0, message, explanation: explanations[message] ?? "", forbidden: true }, fix, {
      commands: [...(first?.solution ?? []), ...fix.commands],
      when: inNamespace(fix.when, namespace),
    }),
  );
}

function namedFixes(
  { wrong, text }: Cause,
  cause: number,
  { namespaces: [namespace = ""] }: Application,
): readonly NamedFix[] {
  return Object.entries(wrong).map(([name, fix]: readonly [string, WrongFix]) =>
    Object.assign({ cause, message: `${cause + 1}-${name}`, explanation: text.wrong[name] ?? "" }, fix, {
      when: inNamespace(fix.when, namespace),
    }),
  );
}

/** A condition is about the application's namespace unless it names another. */
export function inNamespace(condition: ConditionSpec, namespace: string): ConditionSpec {
  const type = condition.objects ?? condition.object?.split("/")[0];
  const isNamespaced = type === undefined ? condition.holds !== undefined : resourceNamed(type)?.namespaced !== false;
  return isNamespaced ? { namespace, ...condition } : condition;
}

/** The solutions of all causes, the last one first and with a pause between them. One of them may be replaced. */
export function repairOf(
  causes: readonly Cause[],
  replacedIndex: number = -1,
  commands: readonly string[] = [],
): readonly string[] {
  return causes
    .map(({ solution }, index) => (index === replacedIndex ? commands : solution))
    .toReversed()
    .flatMap((repair, index) => (index === 0 ? repair : ["sleep 2"].concat(repair)));
}

function keyOf({ fails, when, commands }: NamedFix): string {
  return JSON.stringify([fails, when, commands]);
}

function casesOf(causes: readonly Cause[], fixes: readonly NamedFix[]): object {
  const right = causes.flatMap((cause, index) =>
    Object.entries(cause.right ?? {}).map(
      ([name, commands]) => [`${index + 1}-${name}`, { commands: repairOf(causes, index, commands) }] as const,
    ),
  );
  const wrong = fixes.map((fix) => {
    const { fails, cause, commands } = fix;
    // If both causes have the same wrong fix, the grade explains it with the text of the first.
    const { message } = fixes.find((other) => keyOf(other) === keyOf(fix)) ?? fix;
    return [fix.message, { fails, message, commands: repairOf(causes, cause, commands) }] as const;
  });
  return { right: Object.fromEntries(right), wrong: Object.fromEntries(wrong) };
}
