// Runs recorded kubectl transcripts inside one world, without HTTP, and lists what differs, each with the rule that explains it, if one does.
//   node test/parity/kubectl/kubectl.ts [DIR] [--only TEXT] [--json FILE] [--node real-1]
// With --node real-1 the world has the one node of test/parity/data/kubelet-kubectl.
// Programs other than kubectl run in a real bash, on a copy of the world's files.
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { advance, boot, cluster, exec, request, type Topology, type World, writeFile } from "../../../engine/index.ts";
import { mask } from "../transcript/mask.ts";
import { reasonFor } from "../transcript/reasons.ts";
import { allDescriptions } from "../../../src/cli/field-descriptions.ts";
import { PRIVATE_KEY } from "../../../engine/node/kubeadm/files.ts";
import { caCertificatePem, issueCertificate } from "../../../engine/node/kubeadm/certificate-specs.ts";

export interface KubectlStep {
  readonly file?: string;
  readonly text?: string;
  readonly setup?: string;
  readonly cmd?: string;
  readonly stdout?: string;
  readonly stderr?: string;
  readonly code?: number;
  readonly unstable?: boolean;
  /** Seconds since the transcript began, where it was recorded against a clock. */
  readonly at?: number;
}

interface CommandOutput {
  readonly stdout: string;
  readonly stderr: string;
  readonly code: number;
}

export interface Difference {
  readonly cmd: string;
  readonly expected: string;
  readonly got: string;
  /** The full output of both sides, for --json. */
  readonly whole?: { readonly recorded: CommandOutput; readonly printed: CommandOutput };
}

export interface Score {
  readonly id: string;
  readonly equal: number;
  readonly total: number;
  readonly different: readonly Difference[];
}

/** The cluster of the recordings, whose nodes have their images: a tainted control plane and two workers. Source: test/parity/data/README.md. */
const TOPOLOGY: Topology = { nodes: cluster(3).nodes.map((node) => ({ ...node, images: "all" as const })) };

/** The one real node of test/parity/data/kubelet-kubectl: its images are local, its nginx is busybox httpd, and it has no registry. Source: test/parity/data/README.md. */
const REAL_NODE: Topology = {
  nodes: [
    {
      name: "real-1",
      cpuMilli: 2000,
      cpuReservedMilli: 250,
      memoryBytes: 24_684_096 * 1024,
      images: ["busybox:1.36", "busybox:latest", "nginx:1.26", "nginx:1.27", "nginx:latest"],
      isOffline: true,
      cgroupVersion: 1,
      labels: { "oracle/real": "true" },
    },
  ],
  aliases: { nginx: "workbook.example/recorded-httpd", busybox: "workbook.example/recorded-busybox" },
};

const HOME = "/home/learner";
const HELP = join(import.meta.dirname, "../../../engine/clients/kubectl/help/texts.json");
/** The virtual time between two commands. */
const PAUSE_MILLIS = 300;

/** Plays one transcript in a fresh world. */
export function play(base: World, id: string, steps: readonly KubectlStep[]): Score {
  const desk = mkdtempSync(join(tmpdir(), "kubectl-parity-"));
  const startedAt = base.simulation.now;
  let world = base;
  let equal = 0;
  let total = 0;
  const different: Difference[] = [];
  for (const step of steps) {
    if (step.file !== undefined) world = writeFile(world, `${HOME}/${step.file}`, step.text ?? "");
    const line = step.setup ?? step.cmd;
    if (line === undefined) continue;
    if (step.at !== undefined)
      world = advance(world, { for: Math.max(0, startedAt + step.at * 1000 - world.simulation.now) });
    else if (step.setup?.startsWith("sleep") === true && hasClock(steps)) continue;
    const result = runLine(world, line, desk);
    world = step.at === undefined ? advance(result.world, { for: PAUSE_MILLIS }) : result.world;
    if (step.setup !== undefined) {
      if (result.printed.code !== step.code)
        different.push({
          cmd: `# setup: ${line}`,
          expected: `exit ${step.code}`,
          got: `exit ${result.printed.code} ${result.printed.stderr}`,
        });
      continue;
    }
    if (step.unstable === true) continue;
    total++;
    const difference = compare(step, result.printed);
    if (difference === undefined) equal++;
    else different.push({ cmd: line, ...difference, whole: { recorded: textsOf(step), printed: result.printed } });
  }
  rmSync(desk, { recursive: true, force: true });
  return { id, equal, total, different };
}

function hasClock(steps: readonly KubectlStep[]): boolean {
  return steps.some((step) => step.at !== undefined);
}

function textsOf({ stdout = "", stderr = "", code = 0 }: KubectlStep): CommandOutput {
  return { stdout, stderr, code };
}

/** Of a help page only the structure is compared (commands, flags, defaults, usage), because the descriptions are our own. */
function linesOf(text: string): readonly string[] {
  const lines = mask(text).split("\n");
  if (!/^Usage:\n {2}kubectl /m.test(text)) return lines;
  return lines.flatMap(
    (line) =>
      /^(?:Aliases:|Available Commands:|Options:|Usage:|Use "kubectl .*|error: .*| {4}-.*:$| {2}kubectl .*\[options\]$| {2}[a-z-]+(?= {2,}[A-Z]))/.exec(
        line,
      ) ?? [],
  );
}

function compare(
  step: KubectlStep,
  printed: CommandOutput,
): { readonly expected: string; readonly got: string } | undefined {
  for (const part of ["stdout", "stderr"] as const) {
    const expected = linesOf(step[part] ?? "");
    const got = linesOf(printed[part]);
    const length = Math.max(expected.length, got.length);
    for (let index = 0; index < length; index++) {
      if (expected[index] !== got[index])
        return { expected: `${part}:${index + 1} ${expected[index] ?? "<nothing>"}`, got: got[index] ?? "<nothing>" };
    }
  }
  return step.code === printed.code ? undefined : { expected: `exit ${step.code}`, got: `exit ${printed.code}` };
}

interface CommandResult {
  readonly world: World;
  readonly printed: CommandOutput;
}

/** Commands joined by `;` run one after another; what they print is one text. */
function runLine(start: World, line: string, desk: string): CommandResult {
  let world = start;
  let printed: CommandOutput = { stdout: "", stderr: "", code: 0 };
  for (const part of splitAt(line, ";")) {
    const result = runPart(world, part, { desk, code: printed.code });
    world = result.world;
    printed = {
      stdout: printed.stdout + result.printed.stdout,
      stderr: printed.stderr + result.printed.stderr,
      code: result.printed.code,
    };
  }
  return { world, printed };
}

function runPart(start: World, line: string, after: { readonly desk: string; readonly code: number }): CommandResult {
  const { desk, code } = after;
  const sleep = /^sleep (\d+)$/.exec(line)?.[1];
  if (sleep !== undefined)
    return { world: advance(start, { for: Number(sleep) * 1000 }), printed: { stdout: "", stderr: "", code: 0 } };
  const redirect = /^(.*\S)\s*>\s*(\S+)$/s.exec(line);
  if (
    redirect?.[1] !== undefined &&
    redirect[2] !== undefined &&
    line.includes("kubectl") &&
    !/['"|]/.test(redirect[2])
  ) {
    const result = runPart(start, redirect[1], after);
    return {
      world: writeFile(result.world, `${HOME}/${redirect[2]}`, result.printed.stdout),
      printed: { ...result.printed, stdout: "" },
    };
  }
  let world = start;
  let printed: CommandOutput = { stdout: "", stderr: "", code: 0 };
  let errors = "";
  for (const segment of splitAt(line, "|")) {
    const result: CommandResult =
      /(^|\s)kubectl\s/.test(`${segment} `) && !segment.startsWith("(")
        ? runKubectl(world, segment, { desk, input: printed.stdout })
        : runBash(world, `(exit ${code}); ${segment}`, { desk, input: printed.stdout });
    world = result.world;
    printed = result.printed;
    errors += printed.stderr;
  }
  return { world, printed: { ...printed, stderr: errors } };
}

/** The parts of a line between separators that stand outside quotes and parentheses. */
function splitAt(line: string, separator: string): readonly string[] {
  const parts: string[] = [""];
  let quote = "";
  let depth = 0;
  for (let index = 0; index < line.length; index++) {
    const character = line[index] ?? "";
    if (quote !== "") {
      if (character === quote) quote = "";
    } else if (character === "'" || character === '"') quote = character;
    else if (character === "(") depth++;
    else if (character === ")") depth--;
    else if (character === separator && depth === 0 && line[index - 1] !== "\\") {
      parts.push("");
      continue;
    }
    parts[parts.length - 1] += character;
  }
  return parts.map((part) => part.trim());
}

interface SegmentContext {
  /** A temporary directory that mirrors the learner's home for real programs. */
  readonly desk: string;
  readonly input: string;
}

function runKubectl(start: World, segment: string, { desk, input }: SegmentContext): CommandResult {
  const hereString = /^(.*)<<<\s*'(.*)'$/s.exec(segment);
  const text = hereString?.[2] === undefined ? input : `${hereString[2]}\n`;
  const words = hereString?.[1] ?? segment;
  const editor = /^(?:KUBE_)?EDITOR=("[^"]*"|'[^']*'|\S+)\s+(.*)$/s.exec(words);
  const argv = expand(editor?.[2] ?? words);
  let world = start;
  let line = argv
    .map((word) => (/^[A-Z_]+=[\w.:/-]*$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`))
    .join(" ");
  if (text !== "") {
    world = writeFile(world, `${HOME}/.stdin`, text);
    line += ` < ${HOME}/.stdin`;
  }
  const outcome =
    editor?.[1] === undefined ? exec(world, line) : execEditing(world, line, { editor: unquoted(editor[1]), desk });
  return { world: outcome.world, printed: { stdout: outcome.stdout, stderr: outcome.stderr, code: outcome.exitCode } };
}

/** A word as bash takes it from an assignment. */
function unquoted(word: string): string {
  return /^['"]/.test(word) ? word.slice(1, -1) : word.replaceAll("\\", "");
}

/** Runs a real editor command on the object's YAML, and then runs the line with the edited text. */
function execEditing(
  world: World,
  line: string,
  { editor, desk }: { readonly editor: string; readonly desk: string },
): ReturnType<typeof exec> {
  const marker = "# what the editor is given\n";
  const probe = exec(world, line, { edited: marker });
  const original = probe.stderr.includes(marker) ? "" : editorInput(world, line);
  const file = join(desk, "edit.yaml");
  mkdirSync(desk, { recursive: true });
  writeFileSync(file, original);
  spawnSync("bash", ["-c", `${editor} ${file}`]);
  return exec(world, line, { edited: readFileSync(file, "utf8") });
}

/** The object of an edit, as kubectl shows it to the editor. */
function editorInput(world: World, line: string): string {
  if (line.includes("'edit-last-applied'")) return exec(world, line.replace("edit-", "view-")).stdout;
  const words = line.replace(/'edit'/, "'get'").replace(/'--output-patch'/, "");
  return exec(world, `${words} '-o' 'yaml'`).stdout;
}

/** Words with nothing for a shell to expand: plain characters, and quotes without `$`, a backtick or a backslash in double ones. */
const PLAIN_WORD = /(?:[\w./:=,@%+-]|'[^']*'|"[^"$`\\]*")+/g;

function expand(words: string): readonly string[] {
  // Starting bash takes longer than most commands.
  if (/^ *$/.test(words.replace(PLAIN_WORD, "")))
    return (words.match(PLAIN_WORD) ?? []).map((word) => word.replace(/'([^']*)'|"([^"]*)"/g, "$1$2"));
  const result = spawnSync("bash", ["-c", `printf '%s\\0' ${words}`], { encoding: "utf8", cwd: tmpdir() });
  return result.stdout.split("\0").slice(0, -1);
}

/** Runs a command in bash on a copy of the world's files, and copies its changes back. */
function runBash(start: World, segment: string, { desk, input }: SegmentContext): CommandResult {
  rmSync(desk, { recursive: true, force: true });
  mkdirSync(desk, { recursive: true });
  for (const [path, text] of filesOf(start)) {
    if (!path.startsWith(HOME)) continue;
    const file = join(desk, path.slice(HOME.length));
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
  }
  const env = { ...process.env, KUBECONFIG: join(desk, ".kube/config"), HOME: desk };
  const result = spawnSync("bash", ["-c", segment], { cwd: desk, input, encoding: "utf8", timeout: 20_000, env });
  let world = start;
  for (const path of filesBelow(desk)) {
    const text = readFileSync(path, "utf8");
    const inside = HOME + path.slice(desk.length);
    if (filesOf(world).get(inside) !== text) world = writeFile(world, inside, text);
  }
  for (const path of filesOf(world).keys()) {
    if (path.startsWith(HOME) && !filesBelow(desk).includes(desk + path.slice(HOME.length)))
      world = { ...world, files: withoutFile(world, path) };
  }
  return { world, printed: { stdout: result.stdout, stderr: result.stderr, code: result.status ?? 124 } };
}

function filesOf(world: World): Map<string, string> {
  const found = new Map<string, string>();
  const walk = (node: World["files"]): void => {
    if (node === null) return;
    walk(node.left);
    found.set(node.key, node.value);
    walk(node.right);
  };
  walk(world.files);
  return found;
}

function withoutFile(world: World, gone: string): World["files"] {
  let bare: World = { ...world, files: null };
  for (const [path, text] of filesOf(world)) if (path !== gone) bare = writeFile(bare, path, text);
  return bare.files;
}

function filesBelow(directory: string): readonly string[] {
  return readdirSync(directory).flatMap((name) => {
    const path = join(directory, name);
    return statSync(path).isDirectory() ? filesBelow(path) : [path];
  });
}

/**
 * The world that every transcript starts in: a settled cluster without Events in `default`, as in the recording, and a
 * kubeconfig.
 */
export function firstWorld(topology: Topology = TOPOLOGY): World {
  const settled = advance(boot(topology, { seed: 1 }), { for: 20_000 });
  const { world } = request(settled, { method: "DELETE", path: "/api/v1/namespaces/default/events" });
  const withDescriptions = writeFile(
    world,
    "/usr/share/kubectl/descriptions.json",
    allDescriptions(join(import.meta.dirname, "../../..")),
  );
  const withHelp = writeFile(withDescriptions, "/usr/share/kubectl/help.json", readFileSync(HELP, "utf8"));
  return writeFile(withHelp, `${HOME}/.kube/config`, KUBECONFIG);
}

const ADMINISTRATOR = issueCertificate(
  { authority: "ca", use: "client", organization: "system:masters" },
  { commonName: "kubernetes-admin", hosts: [], from: Date.UTC(2040, 0) },
);

const KUBECONFIG = `apiVersion: v1
clusters:
- cluster:
    certificate-authority-data: ${btoa(caCertificatePem("ca"))}
    server: https://192.168.64.2:6443
  name: kubernetes
contexts:
- context:
    cluster: kubernetes
    user: kubernetes-admin
  name: kubernetes-admin@kubernetes
current-context: kubernetes-admin@kubernetes
kind: Config
users:
- name: kubernetes-admin
  user:
    client-certificate-data: ${btoa(ADMINISTRATOR)}
    client-key-data: ${btoa(PRIVATE_KEY)}
`;

function main(argv: readonly string[]): void {
  const options = new Map<string, string>();
  const positionals: string[] = [];
  for (let index = 0; index < argv.length; index++) {
    const word = argv[index] ?? "";
    if (word.startsWith("--")) options.set(word.slice(2), argv[++index] ?? "");
    else positionals.push(word);
  }
  const directory = resolve(positionals[0] ?? join(import.meta.dirname, "../data/kubectl"));
  const base = firstWorld(options.get("node") === "real-1" ? REAL_NODE : TOPOLOGY);
  const scores: Score[] = [];
  const reasons = new Map<string, number>();
  for (const file of readdirSync(directory)
    .filter((name) => name.endsWith(".json") && name.includes(options.get("only") ?? ""))
    .toSorted()) {
    const transcript = JSON.parse(readFileSync(join(directory, file), "utf8")) as {
      readonly id: string;
      readonly steps: readonly KubectlStep[];
    };
    const score = playSafely(base, file.replace(/\.json$/, ""), transcript.steps);
    scores.push(score);
    console.log(`${score.equal === score.total ? "=" : "≠"} ${score.id}  ${score.equal}/${score.total}`);
    const text = transcript.steps.map((step) => `${step.text ?? ""}\n${step.cmd ?? step.setup ?? ""}\n`).join("");
    for (const each of score.different) {
      const reason = reasonFor({ ...each, transcript: text }) ?? UNEXPLAINED;
      reasons.set(reason, (reasons.get(reason) ?? 0) + 1);
      console.log(
        `    $ ${each.cmd}\n      - ${truncate(each.expected)}\n      + ${truncate(each.got)}\n      ${reason}`,
      );
    }
  }
  for (const [reason, count] of [...reasons].toSorted((one, other) => other[1] - one[1]))
    console.log(`${count} × ${reason}`);
  const equal = scores.reduce((sum, each) => sum + each.equal, 0);
  const total = scores.reduce((sum, each) => sum + each.total, 0);
  const file = options.get("json");
  if (file !== undefined) writeFileSync(file, JSON.stringify({ equal, total, scores }, null, 1));
  console.log(
    `${equal} of ${total} commands equal (${((100 * equal) / Math.max(1, total)).toFixed(1)} %) in ${scores.length} transcripts`,
  );
  process.exitCode = equal === total ? 0 : 1;
}

const UNEXPLAINED = "not explained";
const SHOWN_MAX = 240;

function truncate(line: string): string {
  return line.length > SHOWN_MAX ? `${line.slice(0, SHOWN_MAX)}…` : line;
}

function playSafely(base: World, id: string, steps: readonly KubectlStep[]): Score {
  try {
    return play(base, id, steps);
  } catch (caught) {
    const message =
      caught instanceof Error
        ? `${caught.message} ${caught.stack?.split("\n").slice(1, 4).join(" ") ?? ""}`
        : String(caught);
    return {
      id,
      equal: 0,
      total: steps.filter((step) => step.cmd !== undefined && step.unstable !== true).length,
      different: [{ cmd: "(all)", expected: "no failure", got: message }],
    };
  }
}

if (process.argv[1] === import.meta.filename) main(process.argv.slice(2));
