// The picture of a teacher's lab that names none. A condition's subject says how it is drawn.
import type { LabPicture } from "../model/lab-picture.ts";
import type { AppOptions } from "./pictures/paths/app.ts";
import type { RequestsOptions } from "./pictures/paths/requests.ts";
import type { PictureTrial } from "./pictures/trial.ts";
import { forEachCase } from "./each.ts";
import { omitUndefined } from "./omit-undefined.ts";
import type { ConditionSpec, LabSpec } from "./spec.ts";

/** Further trials and requests are spare ones. */
const TRIALS_SHOWN_MAX = 6;
const REQUESTS_SHOWN_MAX = 3;
const APPS_MAX = 3;

/** Undefined if no condition has a subject that can be drawn, or if the lab has chosen its views. */
export function derivedPicture(spec: LabSpec): LabPicture | undefined {
  if (spec.views !== undefined || spec.answer === "predictions") return undefined;
  const conditions = spec.checks
    .filter(({ when }) => when !== "never")
    .flatMap((check) => check.conditions ?? [])
    .flatMap(forEachCase);
  const gated = conditions.flatMap(gatedTrialOf);
  if (gated.length > 0) return { view: "trials", trials: withSpares(gated, TRIALS_SHOWN_MAX) };
  const apps = mergeByName(conditions.flatMap((condition) => appOf(condition, spec))).slice(0, APPS_MAX);
  if (apps.length === 0) return undefined;
  const sent = conditions.flatMap((condition) => requestTo(apps, condition));
  const services = conditions.flatMap((condition) => serviceOf(condition, spec) ?? []);
  const unsent = services.filter(
    (name) => apps.some((app) => app.name === name) && !sent.some(({ to }) => to === name),
  );
  const requests = withSpares([...sent, ...unsent.map((service) => ({ service, to: service }))], REQUESTS_SHOWN_MAX);
  if (requests.length === 0) return { view: "apps", apps };
  const { traffic, maxFailed } = conditions.find((condition) => clientOf(condition, spec) !== undefined) ?? {};
  return { view: "requests", apps, requests, ...omitUndefined({ traffic, maxFailed }) };
}

function withSpares<Item extends object>(items: readonly Item[], shownMax: number): readonly Item[] {
  const distinct = [...new Map(items.map((item) => [JSON.stringify(item), item])).values()];
  return distinct.map((item, index) => (index < shownMax ? item : { ...item, spare: true }));
}

const CAN_I = /^kubectl auth can-i ([^|;&]+)$/;
const WRITE = /^kubectl (?:apply|create|run) [^|;&]+$/;

/** A trial that a policy, a role or an admission rule can stop. */
function gatedTrialOf(condition: ConditionSpec): readonly PictureTrial[] {
  const { connection, ping, policies, permissions, command = "", matches, contains, fails, after } = condition;
  const common = omitUndefined({ fails, after });
  if (connection !== undefined) return [{ connection, ...common }];
  if (ping !== undefined) return [{ ping, ...common }];
  if (policies !== undefined) return [{ policies, ...common }];
  if (permissions !== undefined) return [{ permissions, ...common }];
  if (fails === true && WRITE.test(command)) return [{ request: command, ...common }];
  if (!CAN_I.test(command) || condition.cel !== undefined) return [];
  return [{ request: command, ...common, fails: fails === true || /\bno\b/.test(matches ?? contains ?? "") }];
}

const WORKLOAD = /^(?:deployment|statefulset|daemonset|pod)s?\/(.+)$/;
const ROLLOUT = /^kubectl rollout status (?:deployment|statefulset|daemonset)\/([\w-]+) --watch=false$/;

function clientOf({ traffic, cel }: ConditionSpec, spec: LabSpec): NonNullable<LabSpec["traffic"]>[number] | undefined {
  return cel === undefined ? spec.traffic?.find(({ name }) => name === traffic) : undefined;
}

function serviceOf(condition: ConditionSpec, spec: LabSpec): string | undefined {
  return condition.endpoints?.service ?? clientOf(condition, spec)?.service;
}

/** An app is assumed to have the name of its Service. */
function appOf(condition: ConditionSpec, spec: LabSpec): readonly AppOptions[] {
  const { endpoints, serves, command = "", matches = "." } = condition;
  if (condition.after !== undefined) return [];
  if (endpoints !== undefined) return [{ name: endpoints.service, replicas: endpoints.pods }];
  const client = clientOf(condition, spec);
  if (client !== undefined) return [{ name: client.service, ...omitUndefined({ namespace: client.namespace }) }];
  if (serves !== undefined) return [{ name: serves, parts: [{ kind: "page", matches }] }];
  const running = ROLLOUT.exec(command)?.[1];
  return running === undefined ? workloadOf(condition) : [{ name: running }];
}

/** A workload whose image or number of ready replicas is checked. */
function workloadOf({ object = "", field, equals, image, namespace }: ConditionSpec): readonly AppOptions[] {
  const name = WORKLOAD.exec(object)?.[1];
  const replicas = /^status\.(?:ready|available)Replicas$/.test(field ?? "") ? Number(equals) : Number.NaN;
  if (name === undefined || (image === undefined && !(replicas > 0))) return [];
  return [{ name, ...omitUndefined({ namespace, image, replicas: replicas > 0 ? replicas : undefined }) }];
}

function mergeByName(apps: readonly AppOptions[]): readonly AppOptions[] {
  return [...Map.groupBy(apps, ({ name }) => name).values()].map((same) => Object.assign({}, ...same) as AppOptions);
}

const HTTP_CLIENT = /\b(?:curl|wget)\b/;

/** An HTTP request whose command names one of the apps. */
function requestTo(apps: readonly AppOptions[], condition: ConditionSpec): RequestsOptions["requests"] {
  const { command = "", matches, contains, fails, after, cel } = condition;
  if (after !== undefined || cel !== undefined || /localhost|podIP/.test(command)) return [];
  const words = command.split(/[^\w-]+/);
  const to = words.findLast((word) => apps.some(({ name }) => name === word));
  if (to === undefined || !HTTP_CLIENT.test(command)) return [];
  const pattern = matches ?? contains?.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");
  return [{ command, service: to, to, ...omitUndefined({ matches: pattern, fails }) }];
}
