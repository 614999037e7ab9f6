// The standalone `kustomize`, after v5.8. Its errors omit the usage text that the real one prints after them.
import type { Command, Invocation } from "../../library/command.ts";
import { printProblem, refuseUnsimulated } from "../../library/not-simulated.ts";
import { dateText } from "../../../foundations/formats/date-text.ts";
import { failureOf, messageOf, commandError } from "../../library/failure.ts";
import { flagsOf, parseFlags, textFlag } from "../flags/flag-set.ts";
import { type Fields, fields, list } from "../../library/json.ts";
import { parseDocument } from "../../library/yaml-text.ts";
import {
  printStderr,
  now,
  offlineSession,
  print,
  printLine,
  readFile,
  type Session,
  type CommandSteps,
  writeFile,
} from "../session.ts";
import { rewriteKustomization, SETTERS } from "./edit.ts";
import { resolvePath, FILES } from "../../kustomize/kustomization.ts";
import { usageText } from "../../../foundations/formats/usage-text.ts";

type Build = (session: Session, path: string) => CommandSteps<string>;

interface Subcommand {
  readonly path: string;
  readonly flags: string;
  readonly run: (session: Session, build: Build) => CommandSteps<void>;
}

const CREATE_FLAGS = "resources:string nameprefix:string namesuffix:string namespace:string";

const COMMANDS: readonly Subcommand[] = [
  { path: "build", flags: "o,output:string", run: runBuild },
  { path: "create", flags: CREATE_FLAGS, run: create },
  { path: "init", flags: CREATE_FLAGS, run: create },
  { path: "edit add resource", flags: "", run: addResources },
  ...Object.entries(SETTERS).map(([name, change]) => ({
    path: `edit set ${name}`,
    flags: "",
    run: function* set(session: Session): CommandSteps<void> {
      const file = yield* openKustomization(session);
      yield* save(session, file, change(session.args, file.kustomization));
    },
  })),
  { path: "version", flags: "", run: () => printLine("v5.8.1") },
];

export function* kustomizeCommand(invocation: Invocation, build: Build): Command {
  const words = invocation.argv.slice(1);
  if (words.length === 0 || words[0] === "help" || words.some((word) => /^(?:-h|--help)$/.test(word))) {
    yield* print(helpOf(words.filter((word) => !/^(?:-|help$)/.test(word)).join(" ")));
    return 0;
  }
  const command = COMMANDS.find(({ path }) => path.split(" ").every((word, index) => words[index] === word));
  const instead = `use ${COMMANDS.map(({ path }) => path).join(", ")}, or edit the file`;
  if (command === undefined)
    return yield* refuseUnsimulated("kustomize", ["kustomize", ...words.slice(0, 3)].join(" "), { instead });
  try {
    const parsed = parseFlags(flagsOf(command.flags), words.slice(command.path.split(" ").length));
    yield* command.run(offlineSession(invocation, command.path, parsed), build);
    return 0;
  } catch (caught) {
    const message = messageOf(failureOf(caught));
    const [, flag] = /^unknown (?:shorthand )?flag: (.*)/.exec(message) ?? [];
    if (flag !== undefined) return yield* refuseUnsimulated("kustomize", `the flag ${flag}`);
    yield* printProblem(`Error: ${message}\n`);
    return 1;
  }
}

function helpOf(topic: string): string {
  const command = COMMANDS.find(({ path }) => `${topic} `.startsWith(`${path} `));
  if (command === undefined)
    return usageText({ usage: ["kustomize SUBCOMMAND"], subcommands: COMMANDS.map(({ path }) => path) });
  const options = flagsOf(command.flags).map(
    ({ name, shorthand }) => `${shorthand && `-${shorthand}, `}--${name} VALUE`,
  );
  return usageText({ usage: [`kustomize ${command.path} [OPTION]... [ARGUMENT]...`], options });
}

function* runBuild(session: Session, build: Build): CommandSteps<void> {
  const [path = ".", ...more] = session.args;
  if (more.length > 0) throw commandError("specify one path to kustomization.yaml");
  const output = textFlag(session.flags, "output");
  if (output !== "" && (yield* readFile(session, output))?.entries !== undefined)
    throw commandError("not simulated: a directory as --output; name a file");
  const built = yield* build(session, path);
  yield* output === "" ? print(built) : writeFile(session, output, built);
}

interface KustomizationFile {
  readonly name: string;
  readonly source: string;
  readonly kustomization: Fields;
}

function* findKustomizationFile(session: Session): CommandSteps<string | undefined> {
  const entries = (yield* readFile(session, "."))?.entries ?? [];
  return FILES.find((name) => entries.includes(name));
}

function* openKustomization(session: Session): CommandSteps<KustomizationFile> {
  const name = yield* findKustomizationFile(session);
  if (name === undefined) throw commandError("Missing kustomization file 'kustomization.yaml'.\n");
  const source = (yield* readFile(session, name))?.text ?? "";
  const parsed = parseDocument(source);
  if (parsed.kind === "refused")
    throw commandError(`invalid Kustomization: ${parsed.message.replace("error converting YAML to JSON: ", "")}`);
  return { name, source, kustomization: fields(parsed.value) };
}

function* save(
  session: Session,
  { name, source, kustomization }: KustomizationFile,
  changes: Fields,
): CommandSteps<void> {
  const version = kustomization["kind"] === "Component" ? "v1alpha1" : "v1beta1";
  const all = { apiVersion: `kustomize.config.k8s.io/${version}`, kind: "Kustomization", ...kustomization, ...changes };
  yield* writeFile(session, name, rewriteKustomization(source, all));
}

function* checkResources(session: Session, paths: readonly string[]): CommandSteps<void> {
  for (const path of paths) {
    if (/[*?[]|:\/\//.test(path))
      throw commandError(`not simulated: the pattern or URL ${path} as a resource; name each file`);
    if ((yield* readFile(session, path)) === undefined)
      throw commandError(
        `${path} has no match: must build at directory: not a valid directory: evalsymlink failure on '${resolvePath(session.invocation, path)}' : lstat ${resolvePath(session.invocation, path)}: no such file or directory`,
      );
  }
}

function* create(session: Session): CommandSteps<void> {
  const resources = textFlag(session.flags, "resources").split(",").filter(Boolean);
  yield* checkResources(session, resources);
  if ((yield* findKustomizationFile(session)) !== undefined) throw commandError("kustomization file already exists");
  const names = ["namePrefix", "nameSuffix", "namespace"].map(
    (field) => [field, textFlag(session.flags, field.toLowerCase())] as const,
  );
  const entries = [["resources", resources] as const, ...names].filter(([, value]) => value.length > 0);
  yield* save(
    session,
    { name: "kustomization.yaml", source: "", kustomization: {} },
    Object.fromEntries<unknown>(entries),
  );
}

function* addResources(session: Session): CommandSteps<void> {
  if (session.args.length === 0) throw commandError("must specify a resource file");
  yield* checkResources(session, session.args);
  const file = yield* openKustomization(session);
  const listed = list(file.kustomization["resources"]);
  for (const path of session.args.filter((arg) => listed.includes(arg)))
    yield* printStderr(`${dateText("%Y/%m/%d %T", yield* now())} resource ${path} already in kustomization file\n`);
  yield* save(session, file, {
    resources: [...new Set([...listed, ...session.args.filter((path) => path !== file.name)])],
  });
}
