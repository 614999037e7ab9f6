import { labOf } from "@workbook/labs";
import { expect, onTestFinished, test, vi } from "vitest";
import { findNextLines } from "../../src/features/lab/model/editing/next-lines.ts";
import { choosePresentation } from "../../src/features/lab/reply/presentation.ts";
import { openLiveLab } from "../labs/live-lab.ts";
import { levelText } from "../../src/features/lab/text/level.ts";

const lab = labOf("termination/save-the-requests")!;
const { path, text: starter } = lab.files[0]!;
const solution = lab.solution.files[path]!;

async function open(level = lab) {
  const live = openLiveLab(level);
  onTestFinished(live.close);
  await live.finish();
  const edit = async (text: string) => {
    live.sync.write(level.files[0]!.path, text);
    live.loop.gradeFiles();
    await live.finish();
    return choosePresentation({
      card: live.card,
      state: live.loop.state(),
      position: live.position(),
      live: undefined,
    });
  };
  return { ...live, edit };
}

test("a drag counts where it ends, and not where it passes", async () => {
  const { loop, edit, stored } = await open();
  for (const texts of [[solution, starter], [solution]]) {
    loop.setGesture("dragging");
    for (const text of texts) {
      await edit(text);
      expect([loop.state().isWon, loop.state().scored?.isSolved]).toEqual([false, false]);
    }
    loop.setGesture(undefined);
  }
  expect(stored.grades.map(({ report }) => report.passed)).toEqual([false, true]);
  expect([loop.state().isWon, loop.state().scored?.isSolved]).toEqual([true, true]);
});

test("a running evaluation is shown, only the newest edit waits, and a known value needs no worker", async () => {
  const { loop, sync, grades, deliver } = await open();
  const drag = async (seconds: number) => {
    sync.write(path, starter.replace("seconds: 0", `seconds: ${seconds}`));
    loop.gradeFiles();
    await deliver();
  };
  const shown = () => /seconds: (\d+)/.exec(loop.state().result!.submission.files[path])![1];
  loop.setGesture("dragging");
  for (const seconds of [1, 2, 3]) await drag(seconds);
  for (const seconds of ["1", "3"]) {
    expect(grades).toHaveLength(1);
    grades.pop()!();
    await deliver();
    expect(shown()).toBe(seconds);
  }
  await drag(1);
  expect([grades, shown()]).toEqual([[], "1"]);
});

test("typed text does not wait for ever behind an evaluation that is stuck", async () => {
  const { loop, sync, grades, deliver } = await open();
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  for (const text of [`${starter}\n`, solution]) {
    sync.write(path, text);
    loop.gradeFiles();
  }
  vi.runAllTimers();
  grades[1]();
  await deliver();
  expect(loop.state().isWon).toBe(true);
});

test("half-typed text is not scolded, and a wrong value gets its run and advice", async () => {
  const { edit } = await open();
  for (const rest of ["  termin", "  termin: 3"])
    expect(await edit(starter + rest)).toMatchObject({ isUnknown: true, isOld: true, reply: { tone: "plain" } });
  expect(await edit(starter.replace("seconds: 0", "seconds: 1"))).toMatchObject({
    isUnknown: false,
    isOld: false,
    request: { failure: { passed: false } },
    reply: { next: expect.stringContaining("SIGTERM") },
  });
});

test("a worse move is told what happened, without a reproach", async () => {
  const { edit } = await open();
  await edit(solution);
  const { lead, text } = (await edit(starter)).reply;
  expect([lead, text]).toEqual([undefined, expect.stringContaining("SIGTERM")]);
});

test("a partial repair gets no tick, and is called closer once", async () => {
  const { edit } = await open();
  const { praise, lead, text, isProgress } = (await edit(starter.replace("seconds: 0", "seconds: 2"))).reply;
  expect([praise, isProgress]).toEqual([undefined, true]);
  expect(`${lead} ${text}`.match(/Closer/g)).toHaveLength(1);
});

const lacksSemicolon = (line: number) => new RegExp(`^${RegExp.escape(levelText.nginxSemicolon({ line }))}$`);

test.each([
  ["load-balancing/slow-pod", "\n  \n", "\n  least_conn\n", lacksSemicolon(3)],
  ["load-balancing/slow-pod", "weight=1;", "weight=1", lacksSemicolon(4)],
  ["load-balancing/slow-pod", "\n  \n", "\n  least_con;\n", /^nginx cannot read line 3: unknown directive .*\.$/],
  ["load-balancing/slow-pod", "\n  \n", "\n  ip_hash on;\n", /^nginx cannot read line 3: invalid number .*\.$/],
  ["cni/four-at-once", '"bridge",', '"bridge"', /^[^\n]*line 5[^\n]*\.$/],
  ["packet/way-in", "type: ClusterIP", "type:ClusterIP", /^[^\n]*line 6[^\n]*\.$/],
])("a syntax error in %s names the learner's line: %j becomes %j", async (id, right, wrong, sentence) => {
  const level = labOf(id)!;
  const { edit } = await open(level);
  const { text, next } = (await edit(level.files[0]!.text.replace(right, wrong))).reply;
  expect([text, next]).toEqual([expect.stringMatching(sentence), undefined]);
});

test.each([
  ["cni/four-at-once", '""', '"10.244.0.0/24"', "isDefaultGateway"],
  ["packet/way-in", "type: ClusterIP", "type: NodePort", "host:"],
])("the mark of %s moves on when its goal is met", async (id, given, written, field) => {
  const level = labOf(id)!;
  const { path: file, text } = level.files[0]!;
  const { edit, card, loop } = await open(level);
  expect(findNextLines(card, file, loop.state().scored)).toBeUndefined();
  await edit(text.replace(given, written));
  const lines = findNextLines(card, file, loop.state().scored)!;
  expect(lines.map((line) => text.split("\n")[line - 1])).toEqual([expect.stringContaining(field)]);
});

async function sabotage(...moves: readonly string[]) {
  const live = openLiveLab(labOf("cni/break-add-and-del")!);
  onTestFinished(live.close);
  await live.finish();
  for (const move of moves) {
    live.type(`ssh worker-1 mv ${move}`);
    await live.finish();
  }
  return live.reaction();
}

test("the first of two right commands does not look like a mistake", async () => {
  expect((await sabotage("/opt/cni/bin/bridge /tmp")).tone).toBe("plain");
  expect((await sabotage("/etc/cni/net.d/pods.conflist /tmp")).tone).toBe("wait");
});

test("a request to the wrong Pod looks like a mistake, and one to the right Pod like progress", async () => {
  const live = openLiveLab(labOf("packet/next-door")!);
  onTestFinished(live.close);
  await live.finish();
  const call = async (address: string) => {
    live.type(`kubectl exec shop -- curl -sS ${address}:8080`);
    await live.finish();
    return live.reaction();
  };
  expect(await call("10.244.0.2")).toMatchObject({ tone: "wait" });
  expect(await call("10.244.0.3")).toMatchObject({ tone: "plain", isProgress: true });
});

test("the title of a restored guard ends before the advice begins", async () => {
  const { text } = await sabotage("/etc/cni/net.d/pods.conflist /tmp", "/tmp/pods.conflist /etc/cni/net.d");
  expect(text).toMatch(/only one file\. \w/);
});
