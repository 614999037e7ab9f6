// Follows settings.js and releases.js.
import { absolutePath } from "../../../foundations/formats/path.ts";
import { runSynchronously } from "../../../foundations/posix/tool.ts";
import { filesIn } from "../../os/files/host-files.ts";
import type { TaskContext } from "../../os/processes/task.ts";
import { variableOf } from "../databases/store.ts";

export interface Release {
  readonly color: string;
  readonly teas: readonly string[];
  readonly startSeconds: number;
  readonly defect?: "never-ready" | "leak" | "no-orders";
  readonly hasGifts?: true;
}

const FIRST: Release = { color: "#2f6b4f", teas: ["sencha", "assam", "rooibos"], startSeconds: 10 };
const SECOND: Release = { color: "#9a4a12", teas: [...FIRST.teas, "oolong"], startSeconds: 30 };

export const RELEASES: ReadonlyMap<string, Release> = new Map([
  ["1.0", FIRST],
  ["1.1", SECOND],
  ["1.2", { ...SECOND, defect: "never-ready" }],
  ["1.3", { ...SECOND, defect: "leak" }],
  ["1.4", { ...SECOND, defect: "no-orders" }],
  ["2.0", { ...SECOND, color: "#43388f", hasGifts: true }],
]);

export function releaseOf({ version }: { readonly version: string }): Release {
  return RELEASES.get(version) ?? FIRST;
}

const TEXT = [/^/, "text"] as const;
const SECONDS = [/^\d{1,4}$/, "a whole number of seconds"] as const;
const HOST = [/^[\w.-]+(:\d{1,5})?$/, "HOST or HOST:PORT"] as const;
const HTTP_URL = [/^http:\/\/[\w.-]+(:\d{1,5})?(\/\S*)?$/, "a URL that begins with http://"] as const;

const FORMATS: Readonly<Record<string, readonly [RegExp, string]>> = {
  PORT: [/^\d{1,5}$/, "a port number"],
  LISTEN_ADDRESS: [/^(0\.0\.0\.0|127\.0\.0\.1)$/, "0.0.0.0 or 127.0.0.1"],
  SHOP_NAME: TEXT,
  API_URL: HTTP_URL,
  DATABASE_HOST: HOST,
  DATABASE_NAME: TEXT,
  DATABASE_USER: TEXT,
  DATABASE_PASSWORD: TEXT,
  REDIS_HOST: HOST,
  REDIS_READ_HOST: HOST,
  REDIS_PASSWORD: TEXT,
  REPORT_URL: HTTP_URL,
  START_SECONDS: SECONDS,
  RECEIPT_SECONDS: SECONDS,
  JOB_SECONDS: SECONDS,
};

/** The variable NAME, or else the current content of the file that NAME_FILE names. */
export function settingOf(context: TaskContext, name: string): string | undefined {
  return variableOf(context, name) ?? (contentOf(context, variableOf(context, `${name}_FILE`)) || undefined);
}

function contentOf(context: TaskContext, path: string | undefined): string | undefined {
  if (path === undefined) return undefined;
  return runSynchronously(filesIn(context).read(absolutePath(context.workingDirectory, path)))?.trimEnd();
}

export function millisOf(context: TaskContext, name: string, defaultSeconds: number): number {
  return 1000 * Number(settingOf(context, name) ?? defaultSeconds);
}

/** Returns the first reason why a program cannot start, if there is one. */
export function settingsProblem(context: TaskContext, required: readonly string[]): string | undefined {
  for (const [name, [pattern, format]] of Object.entries(FORMATS)) {
    const path = variableOf(context, `${name}_FILE`);
    if (path !== undefined && contentOf(context, path) === undefined) return `${name}_FILE: cannot read ${path}`;
    const value = settingOf(context, name);
    if (value === undefined && required.includes(name)) return `${name} is not set`;
    if (value !== undefined && !pattern.test(value)) return `${name} must be ${format}, not ${JSON.stringify(value)}`;
  }
  return undefined;
}
