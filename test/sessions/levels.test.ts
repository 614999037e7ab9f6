import { labOf } from "@workbook/labs";
import { expect, onTestFinished, test } from "vitest";
import { present } from "../../src/features/lab/result/presentation.ts";
import { openLiveLab } from "../labs/live-lab.ts";

const lab = labOf("termination/save-the-requests")!;
const { path, text: starter } = lab.files[0]!;
const solution = lab.solution.files[path]!;

async function open() {
  const live = openLiveLab(lab);
  onTestFinished(live.close);
  await live.finish();
  const edit = async (text: string) => {
    live.sync.write(path, text);
    live.loop.tryFiles();
    await live.finish();
    return present({ card: live.card, state: live.loop.state(), position: live.position(), live: undefined });
  };
  return { ...live, edit };
}

test("a drag counts where it ends, and not where it passes", async () => {
  const { loop, edit, stored } = await open();
  for (const texts of [[solution, starter], [solution]]) {
    loop.hold(true);
    for (const text of texts) await edit(text);
    loop.hold(false);
  }
  expect(stored.grades.map(({ report }) => report.passed)).toEqual([false, true]);
});

test("half-typed text is not scolded, and a wrong value gets its run and advice", async () => {
  const { edit } = await open();
  for (const rest of ["  termin", "  termin: 3"])
    expect(await edit(starter + rest)).toMatchObject({ request: undefined, reaction: { tone: "plain" } });
  expect(await edit(starter.replace("seconds: 0", "seconds: 1"))).toMatchObject({
    request: { failure: { passed: false } },
    reaction: { next: expect.stringContaining("SIGTERM") },
  });
});

test("a worse move does not sound like no change", async () => {
  const { edit } = await open();
  await edit(solution);
  expect((await edit(starter)).reaction).toMatchObject({ tone: "wait", lead: "That is a step back." });
  expect((await edit(`${starter}\n`)).reaction.lead).toBeUndefined();
});

test("a partial repair gets no tick, and is called closer once", async () => {
  const { edit } = await open();
  const { praise, lead, text } = (await edit(starter.replace("seconds: 0", "seconds: 2"))).reaction;
  expect(praise).toBeUndefined();
  expect(`${lead} ${text}`.match(/Closer/g)).toHaveLength(1);
});

async function sabotage(...moves: readonly string[]) {
  const live = openLiveLab(labOf("cni/silent-sabotage")!);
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

test("the title of a restored guard ends before the advice begins", async () => {
  const { text } = await sabotage("/etc/cni/net.d/pods.conflist /tmp", "/tmp/pods.conflist /etc/cni/net.d");
  expect(text).toMatch(/stays Ready\. \w/);
});
