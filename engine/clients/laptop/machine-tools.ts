// Programs that describe the laptop. Follows GNU coreutils 9.1. The laptop has one user, and its clock is in UTC.
import { refuseUnsimulated } from "../library/not-simulated.ts";
import { date as runDate } from "../../foundations/posix/text/date.ts";
import type { Command, Invocation } from "../library/command.ts";
import { now, print, printResult, type Steps } from "./io.ts";
import { timeout } from "./timeout.ts";
import type { Tool, Tools } from "./tool.ts";
import { optionsOf } from "../../foundations/posix/options.ts";

function* date({ argv, environment }: Invocation): Command {
  return yield* printResult(runDate({ words: argv, dialect: "gnu" }, yield* now(), environment["TZ"]));
}

/** Creates a program that takes no arguments and prints one line. */
function printingTool(text: (invocation: Invocation) => string): Tool {
  return function* run(invocation) {
    const [name = "", unsupported] = invocation.argv;
    if (unsupported !== undefined) return yield* refuseUnsimulated(name, unsupported);
    yield* print(`${text(invocation)}\n`);
    return 0;
  };
}

const userOf = ({ environment }: Invocation): string => environment["USER"] ?? "";
const hostOf = ({ environment }: Invocation): string => environment["HOSTNAME"] ?? "laptop";

/** `id [-u | -g | -G] [-n]`: the machine's one user has the number that Debian gives the first. Source: adduser.conf, FIRST_UID. */
function* id(invocation: Invocation): Command {
  const letters = invocation.argv.slice(1).join("").replaceAll("-", "");
  const name = userOf(invocation);
  if (!/^(?:[ugG]n?|n[ugG])?$/.test(letters)) return yield* refuseUnsimulated("id", `-${letters}`);
  const number = name === "root" ? 0 : 1000;
  const idAndName = `${number}(${name})`;
  if (letters === "") yield* print(`uid=${idAndName} gid=${idAndName} groups=${idAndName}\n`);
  else yield* print(`${letters.includes("n") ? name : number}\n`);
  return 0;
}

const UNAME_FIELDS: Readonly<Record<string, string>> = {
  s: "Linux",
  n: "laptop",
  r: "6.1.0-40-amd64",
  m: "x86_64",
  o: "GNU/Linux",
};

/** `uname [-snrmo]` always prints in this order. Not modeled: -a and -v, which include the kernel's build date. */
function* uname(invocation: Invocation): Command {
  const { given, unknown } = optionsOf(invocation.argv, { letters: Object.keys(UNAME_FIELDS).join(""), most: 0 });
  if (unknown !== undefined) return yield* refuseUnsimulated("uname", unknown);
  const letters = given.map(([letter]) => letter).join("") || "s";
  const chosen = Object.entries({ ...UNAME_FIELDS, n: hostOf(invocation) }).filter(([letter]) =>
    letters.includes(letter),
  );
  yield* print(`${chosen.map(([, text]) => text).join(" ")}\n`);
  return 0;
}

function* which({ argv }: Invocation, tools: Tools): Command {
  const names = argv.slice(1);
  const found = names.filter((name) => tools.has(name));
  yield* print(found.map((name) => `/usr/bin/${name}\n`).join(""));
  return found.length === names.length ? 0 : 1;
}

/** Unlike bash's `help`, lists the available programs. */
function* help(_: Invocation, tools: Tools): Command {
  yield* print("Programs on this machine:\n");
  yield* printWrapped([...tools.keys()].filter((name) => /^[a-z]/.test(name)).toSorted());
  yield* print("`NAME --help` lists the simulated options of a program.\n");
  yield* print("`ssh NODE` opens a shell on a node, `kubectl exec -it POD -- sh` one in a container.\n");
  return 0;
}

const COLUMNS = 80;

function* printWrapped(names: readonly string[]): Steps<void> {
  let row = " ";
  for (const name of names) {
    if (row.length + name.length + 1 > COLUMNS) {
      yield* print(`${row}\n`);
      row = " ";
    }
    row += ` ${name}`;
  }
  yield* print(`${row}\n`);
}

export const machineTools: readonly (readonly [string, Tool])[] = [
  ["date", date],
  ["whoami", printingTool(userOf)],
  ["hostname", printingTool(hostOf)],
  ["id", id],
  ["uname", uname],
  ["clear", printingTool(() => "\u001B[H\u001B[2J\u001B[3J")],
  ["timeout", timeout],
  ["which", which],
  ["help", help],
];
