// `docker run`, for a look into an image. No container is left afterwards.
import { reportGap } from "../client/not-simulated.ts";
import { exit, failureOf, messageOf } from "../kubectl/failure.ts";
import { fullImageName } from "../runtime/containers/image-store.ts";
import { textOf } from "../runtime/containers/log-text.ts";
import type { BuiltImage, ImageConfig } from "../runtime/registry/image-format.ts";
import { type Call, gap, readText, type Steps } from "./call.ts";
import { execute, INIT_FAILED } from "./execute.ts";
import { checkedName, find, keep, openStore, shownName, type Store } from "./store.ts";
import { pullInto } from "./transfer.ts";
import type { LogLine } from "../runtime/cri.ts";

const HINT = "\n\nRun 'docker run --help' for more information";

export function* runContainer(call: Call): Steps<void> {
  const { line, now } = call;
  const [name = "", ...args] = line.operands;
  const store = yield* openStore(call);
  const image = find(call, store, name)?.image ?? (yield* pullMissing(call, store, name));
  yield* keep(call, store);
  const config = configOf(call, image.config);
  const words = [...(config.Entrypoint ?? []), ...(args.length > 0 ? args : (config.Cmd ?? []))];
  if (words.length === 0)
    throw exit(
      call.isPodman
        ? "Error: no command or entrypoint provided, and no CMD or ENTRYPOINT from image"
        : `docker: Error response from daemon: no command specified${HINT}`,
      125,
    );
  if (line.has("t") && /^\S*sh$/.test(words.at(-1) ?? ""))
    throw gap("a shell in a container on the laptop", "give a command, or use kubectl run -it");
  const stdin = line.has("i") ? yield* readText("-") : undefined;
  const { code, log, gaps, problem } = execute({ ...image, config }, words, { now, stdin });
  yield* printLog(call, log);
  yield* reportGap(gaps[0]);
  if (code !== 0) throw exit(problem === undefined ? "" : startProblem(call, problem), code);
}

/** A terminal has one stream for both outputs. */
function* printLog({ line }: Call, log: readonly LogLine[]): Steps<void> {
  for (const one of log) yield { kind: "print", to: line.has("t") ? "stdout" : one.stream, text: textOf([one]) };
}

function* pullMissing(call: Call, store: Store, name: string): Steps<BuiltImage> {
  checkedName(call, name);
  try {
    return yield* pullInto(call, store, name);
  } catch (caught) {
    if (call.isPodman || (caught instanceof Error && "gap" in caught)) throw caught;
    const missing = `Unable to find image '${shownName(call, fullImageName(name))}' locally`;
    throw exit(`${missing}\ndocker: ${messageOf(failureOf(caught))}${HINT}`, 125);
  }
}

/** Podman's words depend on its OCI runtime, so they are not imitated. */
function startProblem({ isPodman }: Call, problem: string): string {
  if (isPodman) return `workbook: the container did not start: ${problem}`;
  const cause = problem.startsWith("exec: ")
    ? `failed to create task for container: failed to create shim task: OCI runtime create failed: runc create failed: ${INIT_FAILED}: ${problem}`
    : problem;
  return `docker: Error response from daemon: ${cause}${HINT}`;
}

function configOf({ line, invocation }: Call, config: ImageConfig): ImageConfig {
  const given = line
    .values("e")
    .map((pair) => (pair.includes("=") ? pair : `${pair}=${invocation.environment[pair] ?? ""}`));
  return {
    ...config,
    ...(line.has("entrypoint") ? { Entrypoint: line.values("entrypoint").filter(Boolean), Cmd: null } : {}),
    Env: [...config.Env, ...given],
    User: line.value("u") ?? config.User,
    WorkingDir: line.value("w") ?? config.WorkingDir,
  };
}
