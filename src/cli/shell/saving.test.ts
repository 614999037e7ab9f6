// One rule for all graded work: a terminal asks, a pipe needs --save, and a closed terminal loses nothing.
import { cpSync, existsSync, globSync, readFileSync, renameSync, statSync } from "node:fs";
import { join } from "node:path";
import { PassThrough, Readable } from "node:stream";
import { stripVTControlCharacters } from "node:util";
import { labOf } from "@workbook/labs";
import { afterEach, expect, test, vi } from "vitest";
import { inThreadPool } from "../../../test/cli/in-thread-pool.ts";
import { runWorkbook } from "../../../test/cli/run-workbook.ts";
import { directoryWith } from "../../../test/drill/directory.ts";
import { run } from "../main.ts";

afterEach(() => {
  vi.restoreAllMocks();
  process.stdout.isTTY = false;
});

const MINE = "kubectl create namespace mine";

/** How to begin the work, what to type, and the file that gets it. */
const KINDS = [
  ["incident work --seed 3", [MINE], "commands.sh"],
  ["exam ckad work --seed 1 --domain networking", ["HOST", MINE], "task-01.sh"],
  ["start first-steps/run-a-pod work", [MINE], "commands.sh"],
  ["start probes/slow-starter work", [`echo '# ${MINE}' >> app.yaml`], "app.yaml"],
  ["start project work", [`echo '# ${MINE}' > deploy/mine.yaml`], "deploy/mine.yaml"],
] as const;

async function begin([command, typed, name]: (typeof KINDS)[number]) {
  const home = directoryWith({});
  await runWorkbook(home, command.split(" "));
  const read = (file: string) => (existsSync(join(home, file)) ? readFileSync(join(home, file), "utf8") : "");
  const lines = typed.map((line) => (line === "HOST" ? /ssh [\w-]+/.exec(read("work/tasks.md"))![0] : line));
  const files = () => globSync("work/**", { cwd: home }).filter((file) => statSync(join(home, file)).isFile());
  return { home, lines, answer: (directory = "work") => read(`${directory}/${name}`), all: () => files().map(read) };
}

function pipe(home: string, lines: readonly string[], words: string) {
  vi.spyOn(process, "stdin", "get").mockReturnValue(Readable.from([`${lines.join("\n")}\n`]) as typeof process.stdin);
  return runWorkbook(home, words.split(" "));
}

/** Runs `workbook shell` with a stream that stands for the keyboard. */
function openTerminal(home: string, ...args: readonly string[]) {
  const stdin = Object.assign(new PassThrough(), { isTTY: true, setRawMode: () => stdin });
  let screen = "";
  const print = (text: string) => void (screen += text);
  vi.spyOn(process, "stdin", "get").mockReturnValue(stdin as unknown as typeof process.stdin);
  vi.spyOn(process.stdout, "write").mockImplementation((text) => Boolean((screen += String(text))));
  process.stdout.isTTY = true;
  const exited = run(["shell", ...args], {
    out: print,
    error: print,
    environment: {},
    workingDirectory: home,
    pool: inThreadPool,
  });
  const until = (pattern: RegExp) =>
    vi.waitFor(() => expect(stripVTControlCharacters(screen)).toMatch(pattern), { timeout: 120_000 });
  const type = async (keys: string, pattern: RegExp) => {
    screen = "";
    stdin.write(keys);
    await until(pattern);
  };
  return { stdin, exited, until, type };
}

const PROMPT = /\n[^]*\$ \r?$/;

test.each(KINDS)("after `%s`, a pipe saves only with --save, and says so", async (...kind) => {
  const { home, lines, answer, all } = await begin(kind);
  const before = all();
  expect((await pipe(home, lines, "shell work")).error).toContain("To save it, add --save");
  expect(all()).toEqual(before);
  expect((await pipe(home, lines, "shell work --save")).error).not.toContain("not saved");
  expect(answer().split(MINE)).toHaveLength(2);
});

test.each(KINDS.slice(0, 4))("after `%s`, a file that an editor has renamed is continued", async (...kind) => {
  const { home, lines, answer } = await begin(kind);
  const script = join(home, "work", kind[2]);
  renameSync(script, `${script}.txt`);
  await pipe(home, lines, "shell work --save");
  expect([answer(), readFileSync(`${script}.txt`, "utf8")]).toEqual(["", expect.stringContaining(MINE)]);
});

test.each([KINDS[0], KINDS[2], KINDS[3]])("after `%s`, a closed terminal loses nothing", async (...kind) => {
  const { home, lines, answer } = await begin(kind);
  const before = answer();
  const first = openTerminal(home, "work");
  await first.until(PROMPT);
  await first.type(`${lines[0]}\r`, PROMPT);
  // A signal would leave the directory as it is now.
  cpSync(join(home, "work"), join(home, "killed"), { recursive: true });
  await first.type("exit\r", /Press `?y/);
  first.stdin.write("\r");
  first.stdin.end();
  await first.exited;
  expect([answer(), answer("killed")]).toEqual([before, before]);
  expect((await runWorkbook(home, ["grade", "killed", "--seeds", "1"])).error).toContain("workbook shell killed");

  for (const [directory, key, count] of [
    ["killed", "y", 1],
    ["work", "n", 0],
  ] as const) {
    const next = openTerminal(home, directory);
    await next.until(/closed terminal has left/);
    await next.type(key, PROMPT);
    next.stdin.write("exit\r");
    await next.exited;
    expect(answer(directory).split(MINE)).toHaveLength(count + 1);
    expect(existsSync(join(home, directory, ".workbook/unsaved"))).toBe(false);
  }
});

test("a terminal saves on `y`", async () => {
  const { home, answer } = await begin(KINDS[0]);
  const { until, type, exited } = openTerminal(home, "work");
  await until(PROMPT);
  await type(`${MINE}\r`, PROMPT);
  await type("exit\r", /Press `?y/);
  await type("y", /is saved/);
  expect([await exited, answer(), existsSync(join(home, "work/.workbook"))]).toEqual([
    0,
    expect.stringContaining(MINE),
    false,
  ]);
});

const LEVEL = "first-steps/run-a-pod";

test.each([
  ["", "work --speed 5"],
  ["", `work --lab ${LEVEL} --seed ${labOf(LEVEL)!.seed}`],
  ["work", `--lab ${LEVEL}`],
])("in `%s`, `shell %s` offers to save the commands", async (directory, options) => {
  const { home, answer } = await begin(KINDS[2]);
  const { exited, until, type } = openTerminal(join(home, directory), ...options.split(" "));
  await until(PROMPT);
  await type(`${MINE}\r`, PROMPT);
  await Promise.race([type("exit\r", /Press `?y/).then(() => type("y", /is saved/)), exited]);
  await exited;
  expect(answer()).toContain(MINE);
});

test("a terminal refuses a seed with which the commands could not be saved", async () => {
  const { home } = await begin(KINDS[2]);
  const { exited, until } = openTerminal(home, "work", "--seed", "987");
  expect(await Promise.race([exited, until(PROMPT)])).toBe(2);
});
