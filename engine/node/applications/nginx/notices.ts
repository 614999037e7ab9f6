// What nginx writes into its error log when it starts. Source: logs of docker.io/library/nginx 1.20 to 1.31.
import { uname } from "../../os/applets/uname.ts";
import type { TaskContext } from "../../os/processes/task.ts";
import { workersOf } from "./processes.ts";
import { logsNotices, minorOf, nginxLine } from "./error-log.ts";

/** The compiler of the image, by the first minor version that used it. Before 1.20, the image logged only warnings. */
const COMPILERS: readonly (readonly [minor: number, compiler: string])[] = [
  [28, "gcc 14.2.0 (Debian 14.2.0-19)"],
  [25, "gcc 12.2.0 (Debian 12.2.0-14)"],
  [20, "gcc 10.2.1 20210110 (Debian 10.2.1-6)"],
];

/** The scripts log at startup, and render the templates. */
export function hasEntrypointScripts(version: string | undefined): boolean {
  return minorOf(version) >= 19;
}

/** @param version `1.27.5` */
export function startNotices(version: string | undefined, pid: number, context: TaskContext): readonly string[] {
  const compiler = COMPILERS.find(([from]) => minorOf(version) >= from)?.[1];
  if (compiler === undefined || !logsNotices(version, context)) return [];
  const { workingDirectory } = context;
  const kernel = uname(
    { words: ["uname", "-sr"], stdin: "", workingDirectory, environment: [] },
    context,
  ).stdout.trim();
  const workers = workersOf(context.machine?.().cpus ?? 1);
  return [
    'using the "epoll" event method',
    `nginx/${version}`,
    `built by ${compiler} `,
    `OS: ${kernel}`,
    "getrlimit(RLIMIT_NOFILE): 1048576:1048576",
    "start worker processes",
    ...workers.map((worker) => `start worker process ${worker}`),
  ].map((message) => nginxLine("notice", message, pid, context));
}
