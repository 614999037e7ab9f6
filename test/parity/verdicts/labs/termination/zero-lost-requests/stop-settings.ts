import type { World } from "@workbook/engine";
import type { ObjectReader } from "../../../model/lab.ts";
import { readerOf } from "../../../checks/objects.ts";

/**
 * The settings of a Deployment that control how its Pods terminate, read from the API object and not from the manifest.
 */
export interface StopSettings {
  readonly graceSeconds: number;
  /** Undefined where there is no preStop hook. */
  readonly preStop: "sleep" | "exec" | "httpGet" | undefined;
  /** The duration of a sleep hook, or of `sleep N` in an exec hook; otherwise 0. */
  readonly preStopSeconds: number;
  readonly maxUnavailable: number | string;
  readonly strategy: string;
}

interface Handler {
  readonly sleep?: { readonly seconds?: number };
  readonly exec?: { readonly command?: readonly string[] };
  readonly httpGet?: unknown;
}

interface StoredDeployment {
  readonly spec?: {
    readonly strategy?: {
      readonly type?: string;
      readonly rollingUpdate?: { readonly maxUnavailable?: number | string };
    };
    readonly template?: {
      readonly spec?: {
        readonly terminationGracePeriodSeconds?: number;
        readonly containers?: readonly { readonly lifecycle?: { readonly preStop?: Handler } }[];
      };
    };
  };
}

export function stopSettingsOf(world: World, deployment: string): StopSettings {
  return stopSettingsIn(readerOf(world), deployment);
}

/** Like `stopSettingsOf`, but also works on a real cluster. */
export function stopSettingsIn(read: ObjectReader, deployment: string): StopSettings {
  const found = read({ plural: "deployments", name: deployment }) as StoredDeployment | undefined;
  const { strategy, template } = found?.spec ?? {};
  return {
    ...hookSettings(template?.spec?.containers?.[0]?.lifecycle?.preStop),
    graceSeconds: template?.spec?.terminationGracePeriodSeconds ?? 30,
    maxUnavailable: strategy?.rollingUpdate?.maxUnavailable ?? "25%",
    strategy: strategy?.type ?? "RollingUpdate",
  };
}

function hookSettings(hook: Handler | undefined): Pick<StopSettings, "preStop" | "preStopSeconds"> {
  return { preStop: kindOf(hook), preStopSeconds: hook?.sleep?.seconds ?? sleepSecondsIn(hook?.exec?.command ?? []) };
}

function kindOf(hook: Handler | undefined): StopSettings["preStop"] {
  if (hook === undefined) return undefined;
  if (hook.sleep !== undefined) return "sleep";
  return hook.exec === undefined ? "httpGet" : "exec";
}

function sleepSecondsIn(command: readonly string[]): number {
  return Number(/\bsleep[ ,](\d+)/.exec(command.join(" "))?.[1] ?? 0);
}
