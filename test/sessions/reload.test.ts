// What was open or just entered when the page was reloaded.
import { afterEach, describe, expect, test, vi } from "vitest";
import { run, startQueued } from "./queued-session.ts";
import { choosePaper, openSheet } from "../../src/features/exam/worker/exams.ts";
import { chooseStartState } from "../../src/runtime/storage/start-state.ts";
import { trackDraft } from "../../src/runtime/protocol/draft.ts";
import { examStore, newAttempt } from "../../src/kinds/exam/exam-attempt.ts";
import { startSitting } from "../../src/features/exam/exam-sitting.ts";
import { startAutosave } from "../../src/runtime/storage/autosave.ts";

const stops: (() => void)[] = [];

afterEach(() => {
  for (const stop of stops.splice(0)) stop();
  examStore.clear();
});

describe("a lab", () => {
  const lab = "probes/slow-starter";

  async function open(kept?) {
    const { moment, draft } = await chooseStartState({ lab, kept, link: undefined, commands: undefined });
    const session = startQueued({ lab, files: {}, moment, editing: draft?.editing });
    const drafts = trackDraft(session, draft);
    const store = vi.fn();
    stops.push(startAutosave({ session, moment: session.moment, transcript: { text: "" }, store, drafts }).stop);
    await session.deliver();
    return { session, drafts, reload: () => open(JSON.parse(JSON.stringify(store.mock.lastCall[0]))) };
  }

  test("reopens the editor of its very first command, until that is closed", async () => {
    const first = await open();
    await run(first.session, "vi note");
    first.drafts.set({ text: "one two\n", written: "one\n" });
    const second = await (await first.reload()).reload();
    expect(second.drafts.current()).toMatchObject({ line: "vi note", text: "one two\n", written: "one\n" });
    await run(second.session, "vi note", "one two\n");
    const third = await second.reload();
    expect(await run(third.session, "cat note")).toBe("one two\n");
  });

  test("does not put discarded text into the next editor", async () => {
    const { session, drafts } = await open();
    await run(session, "vi note");
    drafts.set({ text: "discarded", written: "" });
    await run(session, "vi note", "");
    await run(session, "vi note");
    expect(drafts.current()).toBeUndefined();
  });
});

describe("an exam", () => {
  const { sheet } = openSheet(choosePaper({ exam: "cka", domain: "storage", seed: 1 }));

  async function open() {
    const sitting = startSitting(sheet, JSON.parse(JSON.stringify(examStore.find(sheet.id))), startQueued);
    stops.push(sitting.stop);
    await sitting.session.deliver();
    expect(sitting.isReady()).toBe(true);
    const reload = () => {
      sitting.save();
      sitting.stop();
      return open();
    };
    return { ...sitting, reload };
  }

  async function logIn() {
    examStore.put(newAttempt(sheet, ""));
    const sitting = await open();
    await run(sitting.session, `ssh ${sheet.tasks[0].host}`);
    return sitting;
  }

  test("runs a command that the worker had not received, exactly once", async () => {
    const first = await logIn();
    await run(first.session, "echo one >> log");
    first.session.command("echo two | tee -a log");
    const second = await (await first.reload()).reload();
    expect(second.transcript.text).toBe("two\n");
    expect(await run(second.session, "cat log")).toBe("one\ntwo\n");
  });

  test("hands the lines that waited for a command to the next terminal", async () => {
    const first = await logIn();
    first.session.expect(["echo queued"]);
    const second = await first.reload();
    expect(second.session.expected()).toEqual(["echo queued"]);
    second.session.expect([]);
    expect((await second.reload()).session.expected()).toEqual([]);
  });

  test("saves the file of an editor that was closed just before", async () => {
    const first = await logIn();
    await run(first.session, "vi note");
    first.drafts.set({ text: "last\n", written: "" });
    first.session.command("vi note", "last\n");
    const second = await first.reload();
    expect(await run(second.session, "cat note")).toBe("last\n");
  });

  test("reopens an editor that 0.3.0 stored", async () => {
    (await logIn()).stop();
    examStore.change(sheet.id, (attempt) =>
      examStore.parse({ ...attempt, draft: { line: "nano note", text: "unsaved" } })!,
    );
    expect((await open()).drafts.current()).toEqual({ line: "nano note", text: "unsaved" });
  });

  test("applies only the learner's change to an object that changed while it was edited", async () => {
    const first = await logIn();
    await run(first.session, "k create cm mine --from-literal=a=old");
    await run(first.session, "{ sleep 2; k label cm mine b=other; } &");
    await run(first.session, "k edit cm mine");
    const { text } = first.session.state().frame.editing;
    first.drafts.set({ text: text.replace("a: old", "a: new"), written: text });
    first.session.pass(5000);
    // Any line makes the sitting store its clusters.
    await run(first.session, "true");
    const { session, drafts } = await first.reload();
    expect(await run(session, "k edit cm mine", drafts.current().text)).toContain("edited");
    expect(await run(session, "k get cm mine -o jsonpath='{.data.a} {.metadata.labels.b}'")).toBe("new other");
  });
});
