// The optional features of the incidents' programs. A variable turns one on, and the program then complains, with each
// request or job, about what that feature lacks. No complaint changes the result of the work.
// cspell:ignore dkim geoip statsd
import { dateText } from "../../../foundations/formats/date-text.ts";
import { fileAt } from "../../os/files/file-system.ts";
import { entryProblem } from "../../os/files/permissions.ts";
import type { TaskContext } from "../../os/processes/task.ts";
import { variableOf } from "../databases/store.ts";

export interface Complaint {
  readonly level: "WARN" | "ERROR";
  readonly text: string;
}

/** Before or after the work. */
export type Stage = "before" | "after";

/** Returns what is wrong with the variable's value, if anything. */
type Check = (value: string, context: TaskContext) => string | undefined;

const unreadable: Check = (path, { disk }) =>
  fileAt(disk, path) === undefined ? `open ${path}: no such file or directory` : undefined;

const unwritable: Check = (path, { disk }) => {
  const problem = entryProblem(disk, path);
  return problem && `open ${path}: ${problem.toLowerCase()}`;
};

const unconnected: Check = (path, { disk }) =>
  fileAt(disk, path) === undefined ? `connect to ${path}: no such file or directory` : undefined;

const expired: Check = (date, { epochMillis, now }) =>
  date < dateText("%Y-%m-%d", epochMillis + now) ? `expired on ${date}` : undefined;

const malformedKey: Check = (key) => (/^[\da-f]{32}$/.test(key) ? undefined : `invalid key ${JSON.stringify(key)}`);

const deprecated: Check = () => "is deprecated and ignored";

/** The variable, and its message, in which `%` stands for what the check returns. */
type Feature = readonly [variable: string, level: Complaint["level"], message: string, check: Check];

const FEATURES: Readonly<Record<Stage, readonly Feature[]>> = {
  before: [
    ["GEOIP_DATABASE", "WARN", "geoip: %; the client's country is unknown", unreadable],
    ["FLAG_OVERRIDES", "WARN", "flags: %; using the defaults", unreadable],
    ["TRANSLATIONS", "WARN", "i18n: %; falling back to English", unreadable],
    ["EXTRA_CA_BUNDLE", "ERROR", "tls: cannot load certificates: %; trusting only the system's", unreadable],
    ["PROFILER_LICENSE_ENDS", "ERROR", "license check failed: %; the profiler is disabled", expired],
    ["POOL_IDLE_SECONDS", "WARN", "connection pool: POOL_IDLE_SECONDS %", deprecated],
    ["MAIL_LOGO", "WARN", "template: %; leaving out the logo", unreadable],
    ["DKIM_KEY", "WARN", "dkim: signing failed: %; sending the message unsigned", unreadable],
    ["EXCHANGE_RATES", "ERROR", "rates: %; leaving out other currencies", unreadable],
  ],
  after: [
    ["RESPONSE_PLUGIN", "ERROR", "plugin: %; skipping it", unreadable],
    ["DEBUG_LOG", "ERROR", "debug log: write failed: %", unwritable],
    ["TRACING_SOCKET", "ERROR", "tracing: export failed, 1 span lost: %", unconnected],
    ["USAGE_STATISTICS_KEY", "ERROR", "usage statistics: authentication failed: %", malformedKey],
    ["STATSD_SOCKET", "WARN", "statsd: %; dropping a sample", unconnected],
    ["HEAP_PROFILE", "WARN", "memory: cannot save the heap profile: %", unwritable],
    ["CRASH_REPORTER_KEY", "WARN", "crash reporter: %; a crash would not be reported", malformedKey],
    ["RETRY_BUDGET", "WARN", "retries: RETRY_BUDGET %, and will be an error in the next major version", deprecated],
  ],
};

export function complaintsOf(context: TaskContext, stage: Stage): readonly Complaint[] {
  return FEATURES[stage].flatMap(([variable, level, message, check]) => {
    const value = variableOf(context, variable);
    const problem = value === undefined ? undefined : check(value, context);
    return problem === undefined ? [] : [{ level, text: message.replace("%", () => problem) }];
  });
}
