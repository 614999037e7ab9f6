// Runs a command in an image to completion on the laptop, for `RUN` and `docker run`. The command has no network, and
// takes no simulated time.
import type { NotSimulated } from "../../foundations/kernel/not-simulated.ts";
import { notSimulated } from "../../foundations/posix/tool.ts";
import { programsOfImage } from "../../node/os/applets/image-programs.ts";
import { serversOf } from "../../node/container-runtime/create-container.ts";
import { execProblem } from "../../node/container-runtime/main-process.ts";
import type { LogLine } from "../../node/container-runtime/cri.ts";
import type { Disk } from "../../node/os/files/file-system.ts";
import { nextAt, TOOLS } from "../../node/os/processes/advance.ts";
import type { TaskContext, Program } from "../../node/os/processes/task.ts";
import { isDebian } from "../../node/applications/images/layer.ts";
import { isOnAlpine } from "../../node/applications/images/public-images.ts";
import {
  baseNamed,
  environmentOf,
  ownerNamed,
  toRunnableImage,
  unpackImage,
} from "../../node/container-runtime/registry/built-image.ts";
import type { BuiltImage } from "../../node/container-runtime/registry/image-format.ts";
import { accountTools } from "../../node/os/applets/account-tools.ts";
import { notSimulatedError } from "./context.ts";

export interface ContainerRunResult {
  readonly code: number;
  readonly log: readonly LogLine[];
  readonly gaps: readonly NotSimulated[];
  readonly before: Disk;
  readonly disk: Disk;
  /** Why it did not start. */
  readonly problem?: string;
}

/** The prefix of runc's error when it cannot execute a command. */
export const INIT_FAILED = "unable to start container process: error during container init";

/** A command that sleeps more often than this counts as never ending. */
const WAITS_MAX = 200;

const NETWORK_PROGRAMS = ["curl", "wget", "nc", "ping", "nslookup", "dig", "kubectl"];

export function execute(
  built: BuiltImage,
  argv: readonly string[],
  { now, stdin = "" }: { readonly now: number; readonly stdin?: string | undefined },
  mounted?: Pick<Disk, "mounts" | "volumes">,
): ContainerRunResult {
  const { config } = built;
  const image = toRunnableImage(built);
  const before = unpackImage(built);
  const owner = ownerNamed(before, config.User);
  const unstarted = { log: [], gaps: [], before, disk: before };
  if (owner === undefined)
    return { ...unstarted, code: 1, problem: `unable to find user ${config.User}: no matching entries in passwd file` };
  const user = { ...owner, groups: [owner.gid] };
  const environment = [...new Map([["HOME", user.uid === 0 ? "/root" : "/"], ...environmentOf(config)])];
  const hostname = "buildkitsandbox";
  const offline = NETWORK_PROGRAMS.map((name): readonly [string, Program] => [
    name,
    () => notSimulated(name, "the network in a container on the laptop"),
  ]);
  const hasDebianAccounts =
    baseNamed(built.base).isPlaceholder === true ? !isOnAlpine(built.base) : isDebian(image.layer);
  let context: TaskContext = {
    now: 0,
    epochMillis: now,
    disk: { ...before, ...mounted, user },
    user,
    environment,
    hostname,
    stdin,
    tools: TOOLS,
    log: [],
    gaps: [],
    omissions: [],
    sent: [],
    nextPid: 8,
    chance: 0,
    hasReadClock: false,
    hadOomKill: false,
    workingDirectory: image.workingDirectory,
    memoryLimitBytes: undefined,
    servers: serversOf(image, { image: built.base, environment, command: [], args: [] }, hostname),
    formerPrograms: {
      ...programsOfImage(built.base),
      ...accountTools(image.layer, hasDebianAccounts),
      ...Object.fromEntries(offline),
    },
    takenPorts: () => [],
    processes: () => [{ pid: 7, command: argv.join(" ") }],
  };
  let task = TOOLS.launch(argv, 7, context);
  if ("problem" in task) return { ...unstarted, code: task.code, problem: execProblem(argv[0] ?? "", task) };
  for (let waits = 0; task.kind !== "exited"; waits++) {
    const at = nextAt(task, context.now);
    if (at === undefined || waits === WAITS_MAX)
      throw notSimulatedError(
        `a container on the laptop that keeps running (${argv.join(" ")})`,
        "run the image in a Pod, with kubectl run NAME --image=IMAGE",
      );
    context = { ...context, now: at };
    task = TOOLS.advance(task, context);
  }
  return { code: task.code, log: context.log, gaps: context.gaps, before, disk: context.disk };
}
