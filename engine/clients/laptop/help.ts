// `--help` on the laptop.
import { toolNamed } from "../../foundations/posix/files/index.ts";
import { envWith } from "../../foundations/posix/text/xargs.ts";
import { helpFor } from "../../foundations/posix/usage/help.ts";
import type { Invocation } from "../library/command.ts";
import { laptopFiles } from "./files.ts";
import { inputText, type Steps } from "./io.ts";
import type { Tools } from "./tool.ts";

/** A program may read a few files, or the clock, before it parses its arguments. */
const REQUESTS_MAX = 10;

export function laptopHelp(invocation: Invocation, tools: Tools): string | undefined {
  return helpFor(invocation.argv, { dialect: "gnu", tryOut: (argv) => tryOut({ ...invocation, argv }, tools) });
}

/** No request is carried out. */
function tryOut(invocation: Invocation, tools: Tools): void {
  const { argv: words, workingDirectory } = invocation;
  const [name = ""] = words;
  const files = laptopFiles({ home: "/", user: "", modes: new Map() });
  const call = { words, dialect: "gnu", files, workingDirectory, input: inputText } as const;
  if (name === "env") envWith(call);
  const steps = (toolNamed(name)?.(call) ?? tools.get(name)?.(invocation, tools)) as Steps<unknown> | undefined;
  for (let count = 0; count < REQUESTS_MAX; count++) steps?.next({ kind: "missing" });
}
