// Reads the shop's parts. Whether one reaches the next is read from the shop's own page.
import type { Stored, World } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import type { PictureRun } from "../../contract.ts";
import { isReadyAndLasting } from "../../reading/groups.ts";
import { findObject, listObjects } from "../../reading/lookup.ts";
import { untilChanged } from "../../reading/sampling.ts";
import { tryLines } from "../../sketch/commands.ts";

export type PartName = PictureOptions["shop"]["parts"][number];

export interface Shop {
  readonly isLive: boolean;
  readonly mustBePublic: boolean;
  readonly service: { readonly address: string | undefined } | undefined;
  readonly reportSchedule: string | undefined;
  readonly parts: readonly ShopPart[];
}

export interface ShopPart {
  readonly name: PartName;
  readonly pods: readonly Stored.Pod[];
  readonly isMissing: boolean;
  /** Undefined if the page does not know. */
  readonly isReached: boolean | undefined;
}

/** These may run outside the cluster, so they are never missing. */
const STORES: ReadonlySet<PartName> = new Set(["database", "queue"]);
/** What the page calls the parts whose state it shows. */
const ON_PAGE: Partial<Record<PartName, string>> = { api: "API", database: "Database", queue: "Receipt queue" };

export function readShop(run: PictureRun, options: PictureOptions["shop"]): Shop {
  const { world, moment } = run;
  const mustBePublic = options.public === true;
  const service = findObject(world, "services", "web", "default");
  const address = service?.status?.loadBalancer?.ingress?.[0]?.ip;
  const { page, isPublic } = untilChanged(run, options, () => visit(world, address));
  const reportSchedule = cronJobsLabeled(world, "report")[0]?.spec.schedule;
  const parts = options.parts.map((name): ShopPart => {
    const pods = podsLabeled(world, name).filter(({ metadata }) => metadata.deletionTimestamp === undefined);
    const isMissing = name === "report" ? reportSchedule === undefined : !STORES.has(name) && pods.length === 0;
    const isReached = name === "web" ? isPublic || !mustBePublic : isReachedOn(page, name);
    return { name, pods, isMissing, isReached };
  });
  return { isLive: moment === "live", mustBePublic, service: service && { address }, reportSchedule, parts };
}

/** Each stage begins with a new cluster, in which the learner's files are not applied yet. */
export function isEmpty({ service, parts }: Shop): boolean {
  return service === undefined && parts.every(({ name, isMissing }) => isMissing || STORES.has(name));
}

function visit(world: World, address: string | undefined): { readonly page: string; readonly isPublic: boolean } {
  const pod = podsLabeled(world, "web").find(isReadyAndLasting);
  if (pod === undefined) return { page: "", isPublic: false };
  const outside = address === undefined ? "" : tryLines(world, `curl -sf -m 6 http://${address}/`).stdout;
  if (outside !== "") return { page: outside, isPublic: true };
  const inside = tryLines(world, `kubectl exec -n default ${pod.metadata.name} -- wget -qO- -T 6 localhost:8080`);
  return { page: inside.stdout, isPublic: false };
}

function isReachedOn(page: string, name: PartName): boolean | undefined {
  if (ON_PAGE[name] === undefined) return true;
  const state = new RegExp(`class="(\\w+)"><b>${ON_PAGE[name]}</b> (?!unknown)`).exec(page)?.[1];
  return state === undefined ? undefined : state === "ok";
}

export function podsLabeled(world: World, app: string): readonly Stored.Pod[] {
  return listObjects(world, "pods", "default").filter(({ metadata }) => metadata.labels?.["app"] === app);
}

export function cronJobsLabeled(world: World, app: string): readonly Stored.CronJob[] {
  const cronJobs = listObjects(world, "cronjobs", "default");
  return cronJobs.filter(({ spec }) => spec.jobTemplate.spec?.template.metadata?.labels?.["app"] === app);
}
