// Real runaway answers in each command that plays a level, at a pseudo-terminal.
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { enter, hasTerminals, openTerminal, PROMPT, type Session } from "../../../test/cli/pseudo-terminal.ts";
import { runWithProcesses } from "../../../test/cli/run-workbook.ts";
import { loadThreadFaults } from "../../../test/cli/thread-faults.ts";
import { playText } from "../text.ts";

const LEVEL = "components/follow-a-deployment";
const RUNAWAYS = {
  time: "while true; do kubectl create deployment d$RANDOM --image=nginx:1.27 --replicas=100; sleep 1; done",
  // This fills the memory at little cost in time, so that the limit of time cannot come first.
  memory: 'x=a; for i in $(seq 19); do x=$x$x; done; for i in $(seq 900); do copies[i]="$x$i"; done',
};
/** A typed loop runs in step with the clock, like `watch`. This one is too costly to keep up with it. */
const COSTLY_LOOP =
  "kubectl create deployment many --image=nginx:1.27 --replicas=90; sleep 2; while true; do kubectl get pods -o yaml | sort | wc -l; done";
const RESTORED = String.raw`[^]* icanon [^]* echo `;
const ENDED = new RegExp(`code \\d+${RESTORED}`);
const KEYS = /q:quit[^\n]*\s*$/;
const CHECKING = /Checking…/;

let home = "";
const script = () => join(home, LEVEL, "commands.sh");
const withoutBreaks = (text: string) => text.replaceAll(/[\s│]+/g, " ");
const stopBy = (limit: string) => new RegExp(`${LEVEL}\`? was stopped by the limit of \\d+ [\\w ]+ ${limit}`);
const quit = ({ after }: Session, key: string, code: number) => after(key, new RegExp(`code ${code}${RESTORED}`));

beforeEach(async () => {
  home = mkdtempSync(join(tmpdir(), "workbook-runaway-"));
  await runWithProcesses(home, ["start", "components/series", "."]);
});
afterEach(() => rmSync(home, { recursive: true }));

describe.skipIf(!hasTerminals)("a runaway", () => {
  // The limit of time takes seconds to reach, and every command meets both limits in the same place.
  test.for([
    ["time", "list .", 0, /✗ \d .*follow-a-deployment\) +stopped/],
    ["memory", `next ${LEVEL}`, 0, /\? ReplicaSet/],
    ["memory", `hint .`, 0, /Hint 1 of/],
    ["memory", `shell ${LEVEL}`, 3, /workbook: /],
  ] as const)(
    "by %s is stopped and named by `%s`, and is not simulated again",
    async ([limit, words, code, expected]) => {
      writeFileSync(script(), `${RUNAWAYS[limit]}\n`);
      const first = await openTerminal(home, words).after("", ENDED);
      const second = await openTerminal(home, words).after("", ENDED);
      for (const printed of [first, second]) {
        expect(withoutBreaks(printed)).toMatch(stopBy(limit));
        expect(printed).toMatch(expected);
        expect(printed).toContain(`code ${code}`);
      }
      // The verdict is read, so whatever is written into it comes back.
      const verdicts = join(home, ".workbook/verdicts");
      const [name = ""] = readdirSync(verdicts);
      writeFileSync(join(verdicts, name), "CpuSecondsMax 777");
      expect(withoutBreaks(await openTerminal(home, words).after("", ENDED))).toContain("777 s");
    },
  );

  test("is stopped by `play`, which goes on to other levels and back to a repaired one", async () => {
    const line = RUNAWAYS.memory;
    writeFileSync(script(), `${line}\n`);
    const session = openTerminal(home, `play ${LEVEL}`);
    expect(withoutBreaks(await session.after("", /was\s+stopped[^]*c:check/))).toMatch(stopBy("memory"));
    await session.after(() => writeFileSync(script(), "kubectl get pods\n"), /○ ReplicaSet[^]*h:hint/);
    await session.after(() => writeFileSync(script(), `${line}\n`), /was\s+stopped[^]*c:check/);
    const next = await session.after("n", new RegExp(`${KEYS.source}|${PROMPT.source}`));
    expect(next).toMatch(/✗.* \d of \d/);
    if (PROMPT.test(next)) expect(await enter(session, "kubectl get nodes")).toContain("Ready");
    await quit(session, PROMPT.test(next) ? "quit\r" : "q", 0);
    expect(readFileSync(script(), "utf8")).toBe(`${line}\n`);
  });
});

describe.skipIf(!hasTerminals)("while a runaway is simulated", () => {
  const commands = ["list .", `shell ${LEVEL}`, `play ${LEVEL}`];

  test.each(commands)("q and Ctrl+C end `%s`", async (words) => {
    writeFileSync(script(), `${RUNAWAYS.time}\n`);
    for (const [key, code] of [
      ["q", 0],
      ["\x03", 130],
    ] as const) {
      const session = openTerminal(home, words);
      await session.after("", CHECKING);
      await quit(session, key, code);
      expect(session.all()).not.toContain("stopped");
    }
  });

  test("the watch screen takes keys, and a repaired file replaces the runaway", async () => {
    const session = openTerminal(home, `play ${LEVEL}`);
    await session.after("", PROMPT);
    await session.after("exit\r", /q:quit\s*$/);
    await session.after(() => writeFileSync(script(), `${RUNAWAYS.time}\n`), CHECKING);
    await session.after("h", /Hint 1 of[^]*Checking…/);
    await session.after(() => writeFileSync(script(), "kubectl get pods\n"), /Attempt 2/);
    await session.after(() => writeFileSync(script(), `${RUNAWAYS.time}\n`), CHECKING);
    await quit(session, "q", 0);
    expect(session.all()).not.toContain("stopped");
  });
});

describe.skipIf(!hasTerminals)("in a level's shell", () => {
  // With these, a line that contains `never-ends` hangs the child process within one step.
  loadThreadFaults();

  test("a typed runaway is stopped by a limit or by Ctrl+C, and is not recorded", async () => {
    const session = openTerminal(home, `shell ${LEVEL} --save`);
    await session.after("", PROMPT);
    await enter(session, "kubectl create namespace kept");
    const recorded = readFileSync(script(), "utf8");
    expect(recorded).toContain("kubectl create namespace kept");
    const dropped = new RegExp(`not\\s+recorded[^]*${PROMPT.source}`);
    expect(withoutBreaks(await session.after(`${RUNAWAYS.memory}\r`, dropped))).toMatch(stopBy("memory"));
    expect(withoutBreaks(await session.after(`${COSTLY_LOOP}\r`, dropped))).toMatch(stopBy("time"));
    await session.after("echo never-ends\r", /never-ends\s*\n/);
    expect(await session.after("\x03", dropped)).not.toContain("limit");
    expect(readFileSync(script(), "utf8")).toBe(recorded);
    expect(await enter(session, "kubectl get namespace kept")).toContain("Active");
    await quit(session, "exit\r", 0);
  });

  test.each([
    ["y", true],
    ["n", false],
  ])("without --save, the key %s on exit decides whether the commands are kept", async (key, isKept) => {
    const before = readFileSync(script(), "utf8");
    const session = openTerminal(home, `shell ${LEVEL}`);
    await session.after("", PROMPT);
    await enter(session, "kubectl create namespace mine");
    await session.after("exit\r", /discard\s+them/);
    expect(readFileSync(script(), "utf8")).toBe(before);
    expect(await quit(session, key, 0)).toContain(isKept ? "is saved" : playText.wasNotKept());
    expect(readFileSync(script(), "utf8")).toBe(isKept ? `${before}\nkubectl create namespace mine\n` : before);
  });
});
