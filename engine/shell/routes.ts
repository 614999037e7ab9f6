import { joined } from "../posix/shell/expand.ts";
import type { Redirect } from "../posix/shell/syntax.ts";
import { absolutePath } from "../client/absolute-path.ts";
import { read } from "./descriptors.ts";
import { expanded } from "./expand.ts";
import type { Routes } from "./direct.ts";
import type { Session } from "./session.ts";
import type { Steps } from "./say.ts";

/** Carries redirections out from left to right; undefined, after a complaint, where one fails. */
export function* routed(session: Session, redirects: readonly Redirect[]): Steps<Routes | undefined> {
  let routes: Routes = { stdout: undefined, stderr: undefined };
  for (const one of redirects) {
    const name = yield* expanded(session, (scope) => joined(one.target, scope));
    const path = absolutePath(session.workingDirectory, name);
    if (one.operator === "<<") routes = { ...routes, input: { text: name } };
    else if (one.operator === "<") {
      const file = path === "/dev/null" ? ({ kind: "file", text: "" } as const) : yield* read(session, path);
      if (file.kind !== "file" || file.entries !== undefined)
        return yield* refuse(`${name}: No such file or directory`);
      routes = { ...routes, input: { text: file.text } };
    } else {
      const next = one.operator === ">&" ? crossed(routes, one, name) : yield* opened(routes, one, path);
      if (typeof next === "string") return yield* refuse(next);
      routes = next;
    }
  }
  return routes;
}

function* refuse(problem: string): Steps<undefined> {
  yield { kind: "print", to: "stderr", text: `sh: ${problem}\n` };
  return undefined;
}

/** `2>&1`: where the other stream goes now. */
function crossed(routes: Routes, { descriptor }: Redirect, name: string): Routes | string {
  if (descriptor === 2 && name === "1")
    return { ...routes, stderr: routes.stdout, crossed: { ...routes.crossed, stderr: routes.stdout === undefined } };
  if (descriptor === 1 && name === "2")
    return { ...routes, stdout: routes.stderr, crossed: { ...routes.crossed, stdout: routes.stderr === undefined } };
  return `not modelled: ${descriptor}>&${name}`;
}

function* opened(routes: Routes, { descriptor, operator }: Redirect, path: string): Steps<Routes | string> {
  const stream = descriptor === 2 ? "stderr" : "stdout";
  if (descriptor > 2) return `not modelled: descriptor ${descriptor}`;
  const former = operator === ">>" ? yield { kind: "read", path } : undefined;
  const sink = { text: former?.kind === "file" ? former.text : "" };
  const files = path === "/dev/null" ? [] : [{ path, sink }];
  return {
    ...routes,
    [stream]: sink,
    crossed: { ...routes.crossed, [stream]: false },
    files: [...(routes.files ?? []), ...files],
  };
}
