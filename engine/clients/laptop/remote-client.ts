// The process of a kubectl or etcdctl that a node or a container has started: see foundations/posix/remote.ts.
import { absolutePath } from "../../foundations/formats/path.ts";
import { VISITOR } from "../../foundations/kernel/access-log.ts";
import type { Effect, Moment, Outcome, Process } from "../../foundations/kernel/process.ts";
import type { ClientLaunch, ClientReport, MachineRequest } from "../../foundations/posix/remote.ts";
import { commandHost, type CommandMessage } from "../library/command-host.ts";
import { type CommandState, outputOf } from "../library/command-state.ts";
import type { Command, CommandAnswer, CommandAsk, Invocation } from "../library/command.ts";
import { refuseUnsimulated } from "../library/not-simulated.ts";
import type { RequestsSent } from "../library/sent-requests.ts";
import { withChildPrograms } from "./child-programs.ts";
import { serversFor } from "./client-routes.ts";
import { ROUND_TRIP_MILLIS, startMillisOf, takesRoundTrip } from "./client-pace.ts";
import { withUrlFetching } from "./curl.ts";
import { DOWNLOADS } from "./downloads.ts";
import { now, printResult, type Steps } from "./io.ts";
import { askMachine, MACHINE } from "./machine-request.ts";
import type { Tools } from "./tool.ts";

interface State {
  readonly command: CommandState;
  readonly launch: ClientLaunch;
  readonly reports: number;
}

/** A host remembers where its scripts wait, so each set of tools keeps one. */
const hosts = new WeakMap<Tools, ReturnType<typeof commandHost>>();

export function remoteClient(tools: Tools, userAgent: string): Process<State, CommandMessage> {
  const host =
    hosts.get(tools) ?? commandHost((line, invocation) => run(JSON.parse(line) as ClientLaunch, invocation, tools));
  hosts.set(tools, host);
  return {
    name: "remote-client",
    start: (birth) => {
      const launch = birth.settings as ClientLaunch;
      const { program, node } = launch;
      const { calls = [], ...servers } = serversFor(launch, userAgent);
      const settings = {
        ...servers,
        line: JSON.stringify(launch),
        files: null,
        workingDirectory: program.workingDirectory,
        environment: Object.fromEntries(program.environment),
        calls: [...calls, { place: MACHINE, address: `${node}/containerd`, isSecure: false }],
      };
      return report({ launch, reports: 0 }, host.start({ ...birth, settings }), birth);
    },
    step: (state, message, moment) => report(state, host.step(state.command, message, moment), moment),
  };
}

function* run(launch: ClientLaunch, shared: Invocation, tools: Tools): Command {
  const { program, place, startsAt, isChildProgram } = launch;
  const [path = "", ...args] = program.words;
  const name = path.slice(path.lastIndexOf("/") + 1);
  const invocation = { ...shared, argv: [name, ...args], server: "", ...(isChildProgram && { isChildProgram }) };
  const tool = tools.get(name);
  if (tool === undefined) return yield* refuseUnsimulated(name, "this program here");
  yield { kind: "sleep", millis: Math.max(0, startsAt - (yield* now())) + startMillisOf(launch) };
  const script = withChildPrograms(
    (place.kind === "node" ? withUrlFetching(tool) : tool)(invocation, tools),
    invocation,
    runChild,
  );
  let step = script.next();
  while (step.done !== true) {
    if (step.value.kind === "proxy")
      return yield* refuseUnsimulated(name, "opening a port on a node or in a container; run this on the laptop");
    if (takesRoundTrip(launch, step.value)) yield { kind: "sleep", millis: ROUND_TRIP_MILLIS };
    step = script.next(yield* handle(step.value, launch));
  }
  return step.value;
}

function* runChild(line: string): Command {
  const answer = yield* askMachine({ kind: "run", line });
  return answer.kind === "ended" ? yield* printResult({ ...answer, code: answer.exitCode }) : 1;
}

function* handle(request: CommandAsk, launch: ClientLaunch): Steps<CommandAnswer> {
  const { program, place } = launch;
  if (request.kind === "stdin") return yield* askMachine({ kind: "stdin" });
  if (request.kind === "not-simulated")
    return yield { ...request, gap: { ...request.gap, command: program.words.join(" ") } };
  if (request.kind === "edit" || request.kind === "enter" || ("path" in request && request.path.startsWith(DOWNLOADS)))
    return place.kind === "node" ? yield* askMachine({ kind: "terminal", request }) : yield request;
  if (!("path" in request)) return yield request;
  const path = absolutePath(program.workingDirectory, request.path);
  // A container's kubectl works without its discovery cache.
  if (place.kind === "container" && path.includes("/.kube/cache"))
    return { kind: request.kind === "read" ? "missing" : "done" };
  return yield* askMachine({ ...request, path });
}

/** A request to the machine travels in the report, so that it cannot overtake the prompt that was printed before it. */
function report(
  { launch, reports }: Omit<State, "command">,
  { state, effects }: Outcome<CommandState>,
  { self }: Pick<Moment, "self">,
): Outcome<State> {
  const { printed, exitCode: code, requests = [] } = state;
  const { node, owner, pid, place } = launch;
  const asked = effects.flatMap((effect) => machineCallIn(effect) ?? []).at(0);
  const own = effects.flatMap((effect) => (machineCallIn(effect) === undefined ? attributed(effect, launch) : []));
  if (code === undefined && printed.length === 0 && asked === undefined)
    return { state: { launch, reports, command: state }, effects: own };
  const message: ClientReport = {
    kind: "client-report",
    owner,
    pid,
    number: reports + 1,
    stdout: outputOf(state, "stdout"),
    stderr: outputOf(state, "stderr"),
    printed,
    code,
    question: asked && { client: self, id: asked.id, request: asked.request },
  };
  if (place.kind === "node" && requests.length > 0)
    own.push({ kind: "send", to: place.command, message: { kind: "requests-sent", requests } satisfies RequestsSent });
  own.push({ kind: "send", to: `${node}/containerd`, message });
  return {
    state: { launch, reports: reports + 1, command: { ...state, printed: [], requests: [] } },
    effects: code === undefined ? own : [...own, { kind: "exit" }],
  };
}

interface MachineCall {
  readonly kind: string;
  readonly id: number;
  readonly request: MachineRequest;
}

function machineCallIn(effect: Effect): MachineCall | undefined {
  const message = effect.kind === "send" ? (effect.message as MachineCall) : undefined;
  return message?.kind === MACHINE ? message : undefined;
}

/** Logs what the client does for the learner's command. */
function attributed(effect: Effect, { place }: ClientLaunch): readonly Effect[] {
  const by = place.kind === "node" ? place.command : VISITOR;
  if (effect.kind === "access") return effect.access.place === "laptop" ? [] : [{ ...effect, by }];
  if (effect.kind === "read") return [{ ...effect, by }];
  // A grader would mistake `CommandEnded` for a line that the learner has typed.
  return effect.kind === "visit" || (effect.kind === "note" && effect.note.reason === "CommandEnded") ? [] : [effect];
}
