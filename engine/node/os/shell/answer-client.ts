// Gives a kubectl or etcdctl the files, the input and the programs of the node or the container that has started it.
import { absolutePath } from "../../../foundations/formats/path.ts";
import type { Effect } from "../../../foundations/kernel/process.ts";
import { get } from "../../../foundations/kernel/sorted-map.ts";
import { makeDirectories } from "../../../foundations/posix/files/file-tool.ts";
import type { FileMutation, Files } from "../../../foundations/posix/files/files.ts";
import type {
  ClientQuestion,
  MachineAnswer,
  MachineRequest,
  RemoteProgram,
} from "../../../foundations/posix/remote.ts";
import { takeAll } from "../../../foundations/posix/shell/pipes.ts";
import { runSynchronously } from "../../../foundations/posix/tool.ts";
import { outputsOf } from "../../container-runtime/log-text.ts";
import { dial } from "../connections/dial.ts";
import { filesIn } from "../files/host-files.ts";
import { parentOf } from "../files/permissions.ts";
import { type ClientState, exited, type TaskContext, withContext } from "../processes/task.ts";

/** The question stays open while the client's input is incomplete, or its child is running. */
export function answerClient(client: ClientState, program: RemoteProgram, context: TaskContext): ClientState {
  const { question } = client;
  if (question === undefined) return client;
  const { request } = question;
  if (request.kind === "terminal" && context.line?.askTerminal(question) === true)
    return { ...client, question: undefined };
  const child = request.kind === "run" ? runChild(client, request.line, program, context) : undefined;
  const answer = request.kind === "run" ? resultOf(child) : answerTo(request, client, program, context);
  if (answer === undefined) return child === undefined ? client : { ...client, child };
  (context.line ?? context.client)?.orders.push(answerEffect(question, answer));
  const input = request.kind === "stdin" ? { text: "", isClosed: true } : client.input;
  return { ...client, question: undefined, child: undefined, input };
}

function resultOf(child: ClientState["child"]): MachineAnswer | undefined {
  return child?.task.kind === "exited"
    ? { kind: "ended", ...outputsOf(child.log), exitCode: child.task.code }
    : undefined;
}

export function answerEffect({ client, id }: ClientQuestion, answer: unknown): Effect {
  return { kind: "send", to: client, message: { kind: "client-answer", id, answer } };
}

function answerTo(
  request: Exclude<MachineRequest, { readonly kind: "run" }>,
  client: ClientState,
  program: RemoteProgram,
  context: TaskContext,
): MachineAnswer | undefined {
  if (request.kind === "stdin") return readInput(client, program, context);
  if (request.kind === "terminal") return { kind: "missing" };
  if (request.kind === "dial") return { kind: "dialed", result: dial(request, context) };
  const substituted = request.kind === "read" ? get(client.files ?? null, request.path) : undefined;
  if (substituted !== undefined) return { kind: "file", text: substituted };
  // The learner does not see what a client reads.
  return withContext(context, { reads: undefined }, (inner) => accessFile(request, filesIn(inner)));
}

function readInput({ input }: ClientState, { routes }: RemoteProgram, context: TaskContext): MachineAnswer | undefined {
  if (input?.isClosed === false) return undefined;
  // This empties the pipe, as a read does, even if the client has a copy.
  const piped = context.session === undefined ? "" : takeAll(context.session, routes.stdin);
  const text = input?.text ?? piped;
  return text === undefined ? undefined : { kind: "file", text };
}

/** Starts or continues the line that the client waits for. Its output collects until it ends. */
function runChild(
  { child }: ClientState,
  line: string,
  { environment, workingDirectory }: RemoteProgram,
  context: TaskContext,
): NonNullable<ClientState["child"]> {
  const log = [...(child?.log ?? [])];
  const changes = { environment, workingDirectory, log, session: undefined, routes: undefined, isChildProgram: true };
  const task = withContext(context, changes, (inner) =>
    child === undefined
      ? inner.tools.launch(["sh", "-c", line], inner.nextPid++, inner)
      : inner.tools.advance(child.task, inner),
  );
  if (!("problem" in task)) return { task, log };
  return { task: exited(0, task.code), log: [{ at: context.now, stream: "stderr", text: `sh: ${task.problem}` }] };
}

function accessFile(request: Extract<MachineRequest, { readonly path: string }>, files: Files): MachineAnswer {
  const { path } = request;
  if (request.kind === "written") return { kind: "now", millis: runSynchronously(files.status(path))?.modifiedAt ?? 0 };
  if (request.kind === "read") return readFile(path, files);
  const create = (directory: string): string | undefined => runSynchronously(makeDirectories({ files }, directory));
  let problem: string | undefined;
  if (request.kind === "write")
    problem = create(parentOf(path)) ?? change(files, path, { kind: "file", text: request.text });
  else problem = request.kind === "remove" ? removeTree(path, files) : create(path);
  return problem === undefined ? { kind: "done" } : denial(path, problem);
}

function readFile(path: string, files: Files): MachineAnswer {
  const problem = files.readProblem?.(path);
  if (problem !== undefined) return denial(path, problem);
  if (runSynchronously(files.kind(path)) === "directory")
    return { kind: "file", text: "", entries: runSynchronously(files.names(path)) };
  const text = runSynchronously(files.read(path));
  return text === undefined ? { kind: "missing" } : { kind: "file", text };
}

function denial(path: string, problem: string): MachineAnswer {
  return { kind: "denied", message: `open ${path}: ${problem.toLowerCase()}` };
}

function removeTree(path: string, files: Files): string | undefined {
  const kind = runSynchronously(files.status(path))?.kind;
  if (kind === undefined) return undefined;
  const names = kind === "directory" ? runSynchronously(files.names(path)) : [];
  for (const name of names) removeTree(absolutePath(path, name), files);
  return change(files, path, { kind: "removed" });
}

function change(files: Files, path: string, mutation: FileMutation): string | undefined {
  return runSynchronously(files.change(path, mutation));
}
