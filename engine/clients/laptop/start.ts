// Starting a program on the laptop.
import { gapIn } from "../../foundations/kernel/not-simulated.ts";
import type { Invocation } from "../library/command.ts";
import { absolutePath } from "../../foundations/formats/path.ts";
import { get } from "../../foundations/kernel/sorted-map.ts";
import type { FileTool } from "../../foundations/posix/files/file-tool.ts";
import { MISSING } from "../../foundations/posix/files/files.ts";
import { toolNamed } from "../../foundations/posix/files/index.ts";
import type { ProgramLaunch, Machine, NotStarted } from "../../foundations/posix/shell/host.ts";
import { newShell, type ShellArguments, shellArguments } from "../../foundations/posix/shell/open.ts";
import { isIncompleteInput, readAll, takeAll, write } from "../../foundations/posix/shell/pipes.ts";
import { exited, type Process } from "../../foundations/posix/shell/state.ts";
import { envWith } from "../../foundations/posix/text/xargs.ts";
import {
  failWith,
  completedSteps,
  type ToolResult,
  type HostSteps,
  stdoutResult,
} from "../../foundations/posix/tool.ts";
import { type Disk, laptopFiles } from "./files.ts";
import type { Program } from "./programs.ts";
import { inputText } from "./io.ts";
import { missingProgramProblem } from "./missing-programs.ts";
import type { Tools } from "./tool.ts";
import { type LineRunner, withChildPrograms } from "./child-programs.ts";
import { mayAskForHelp } from "../../foundations/posix/usage/help-request.ts";
import { laptopHelp } from "./help.ts";

export interface Laptop {
  readonly invocation: Invocation;
  readonly tools: Tools;
  readonly disk: Disk;
  readonly runInNewShell: LineRunner;
}

export const IDENTITY = { hostname: "laptop", uid: 1000 } as const;

export function* start(
  laptop: Laptop,
  machine: Machine,
  launch: ProgramLaunch,
): HostSteps<Process | NotStarted | "blocked"> {
  const { words, environment, workingDirectory } = launch;
  const name = (words[0] ?? "").replace(/^(?:\/usr(?:\/local)?)?\/bin\//, "");
  const argv = [name, ...words.slice(1)];
  const help =
    mayAskForHelp(argv) && laptop.tools.has(name)
      ? laptopHelp({ ...laptop.invocation, argv }, laptop.tools)
      : undefined;
  if (help !== undefined) return yield* finishTool(machine, launch, stdoutResult(help));
  if (name === "sh" || name === "bash") return yield* startShell(machine, launch);
  if (name === "env" && words.length > 1) return yield* finishTool(machine, launch, envWith({ words, dialect: "gnu" }));
  const fileTool = toolNamed(name);
  if (fileTool !== undefined) return yield* runFileTool(fileTool, laptop, machine, launch);
  const tool = laptop.tools.get(name);
  if (tool === undefined) return yield* startScript(laptop, machine, launch);
  const invocation = {
    ...laptop.invocation,
    environment: Object.fromEntries(environment),
    workingDirectory,
    argv,
    modes: laptop.disk.modes,
    setMode: (path: string, mode: number): void => void laptop.disk.modes.set(path, mode),
  };
  const script = withChildPrograms(tool(invocation, laptop.tools), invocation, laptop.runInNewShell);
  const program: Program = {
    kind: "program",
    pid: machine.host.newPid(),
    launch,
    script,
    at: script.next(),
    streams: [],
  };
  return yield* machine.advance(program);
}

function* runFileTool(
  tool: FileTool,
  { disk }: Laptop,
  machine: Machine,
  launch: ProgramLaunch,
): HostSteps<Process | "blocked"> {
  const { routes, workingDirectory } = launch;
  const files = laptopFiles({ ...disk, extra: (path) => get(launch.files, path) });
  const input = (): HostSteps<string> =>
    routes.stdin === "stdin" ? inputText() : completedSteps(readAll(machine.session, routes.stdin));
  try {
    return yield* finishTool(
      machine,
      launch,
      yield* tool({ words: withDefaults(launch.words), dialect: "gnu", files, workingDirectory, input }),
    );
  } catch (error) {
    if (isIncompleteInput(error)) return "blocked";
    throw error;
  }
}

/** base64 does not wrap its lines unless it is asked to, as on macOS, so that its output can go into a manifest. */
function withDefaults(words: readonly string[]): readonly string[] {
  return words[0] === "base64" ? ["base64", `-w${Number.MAX_SAFE_INTEGER}`, ...words.slice(1)] : words;
}

function* finishTool(machine: Machine, launch: ProgramLaunch, printed: ToolResult): HostSteps<Process> {
  const { stdout, stderr, code, script, notSimulated } = printed;
  if (notSimulated !== undefined) yield* machine.host.reportGap({ ...notSimulated, command: launch.words.join(" ") });
  yield* write(machine, launch.routes.stdout, stdout);
  yield* write(machine, launch.routes.stderr, stderr);
  if (script === undefined) return exited(0, code);
  return yield* runScript(machine, launch, script, { name: launch.words[0] ?? "", positional: [], options: "" });
}

/** A script runs without `chmod +x`, unless its mode has been set to one without that bit. */
function* startScript({ disk }: Laptop, machine: Machine, launch: ProgramLaunch): HostSteps<Process | NotStarted> {
  const [name = "", ...positional] = launch.words;
  const path = absolutePath(launch.workingDirectory, name);
  const text = name.includes("/") ? yield* machine.host.files.read(path) : undefined;
  if (text === undefined) return { problem: missingProgramProblem(launch.words), code: 127 };
  if (((disk.modes.get(path) ?? 0o100) & 0o100) === 0) return { problem: "Permission denied", code: 126 };
  return yield* runScript(machine, launch, text, { name, positional, options: "" });
}

/** `sh` is bash here. */
function* startShell(machine: Machine, launch: ProgramLaunch): HostSteps<Process | "blocked"> {
  const { words, routes, workingDirectory } = launch;
  const fail = (problem: string, code: number): HostSteps<Process> =>
    finishTool(machine, launch, failWith(`${words[0] ?? ""}: ${problem}`, code));
  const args = shellArguments(words);
  if ("problem" in args) return yield* fail(args.problem, 2);
  if (args.from === "text") return yield* runScript(machine, launch, args.source, args);
  if (args.from === "input") {
    if (routes.stdin === "stdin") return yield* fail("not simulated: a shell in the shell", 2);
    const piped = takeAll(machine.session, routes.stdin);
    return piped === undefined ? "blocked" : yield* runScript(machine, launch, piped, args);
  }
  const text =
    get(launch.files, args.source) ?? (yield* machine.host.files.read(absolutePath(workingDirectory, args.source)));
  return yield* text === undefined ? fail(`${args.source}: ${MISSING}`, 127) : runScript(machine, launch, text, args);
}

function* runScript(
  machine: Machine,
  launch: ProgramLaunch,
  script: string,
  { name, positional, options }: Omit<ShellArguments, "from" | "source">,
): HostSteps<Process> {
  const { host } = machine;
  const shellIdentity = { name, dialect: "bash", isTerse: true } as const;
  const now = yield* host.files.now();
  const shell = newShell({
    ...launch,
    ...IDENTITY,
    script,
    pid: host.newPid(),
    shellIdentity,
    positional,
    options,
    now,
  });
  if (!("problem" in shell)) return yield* machine.advance(shell);
  yield* write(machine, launch.routes.stderr, `${name}: ${shell.problem}\n`);
  yield* host.reportGap(gapIn(shell.problem, name));
  return exited(0, 2);
}
