import { labOf, labs, words } from "@workbook/labs";
import { expect, onTestFinished, test } from "vitest";
import { startQueued } from "../../../test/sessions/queued-session.ts";
import { benchCard } from "../../cards/lab-cards.ts";
import { createConsole } from "../../runtime/console/console.ts";
import { startAutosave } from "../../runtime/storage/autosave.ts";
import type { SavedMoment } from "../../runtime/storage/moment-store.ts";
import { chooseStartState } from "../../runtime/storage/start-state.ts";
import { keepEntered } from "./keep-entered.ts";
import { savedCommandsOf } from "./saved-commands.ts";
import { guestWorkStore } from "./work-store.ts";

const card = benchCard(labOf("first-steps/run-a-pod")!, words, 0, labs);
const SCREEN = { cols: 80, write: () => {}, clear: () => {}, onData: () => ({ dispose: () => {} }) };
const append = (word: string): string => `echo ${word} >> log`;

/** A browser's storage, and a way to open the lab from it. The worker gets its messages when the test calls `deliver`. */
function newBrowser() {
  const store = guestWorkStore(card, {});
  const saved = savedCommandsOf(card, store);
  let kept: SavedMoment | undefined;
  let leave = () => {};
  const open = async () => {
    leave();
    const start = await chooseStartState({ lab: card.id, link: undefined, kept, commands: saved.run() });
    const remote = startQueued({ lab: card.id, files: {}, moment: start.moment, commands: start.commands });
    const { session, sent } = keepEntered({ ...remote, expect: () => {} }, saved);
    const transcript = { text: start.transcript };
    const keep = (latest: SavedMoment): void => {
      kept = latest;
      saved.save({ run: latest.commands });
    };
    leave = startAutosave({ session, moment: remote.moment, transcript, sent, store: keep }).stop;
    await remote.deliver();
    const terminal = createConsole(SCREEN, { session, transcript });
    return { ...remote, type: terminal.type, transcript };
  };
  onTestFinished(() => leave());
  return { open, saved, recorded: () => store.progress.state().progress.labs[card.id]?.commands };
}

test("lines that the worker has not received are in the record, and run once on the next visit", async () => {
  const { open, saved, recorded } = newBrowser();
  const lines = ["one", "two", "three"].map(append);
  const first = await open();
  first.type(lines[0]);
  await first.deliver();
  for (const line of lines.slice(1)) first.type(line);
  expect(recorded()).toEqual(lines);
  // This visit also ends before the worker has answered.
  await open();
  await (await open()).deliver();
  const last = await open();
  expect([recorded(), saved.queued()]).toEqual([lines, []]);
  last.type("cat log");
  await last.deliver();
  expect(last.transcript.text).toBe(`${lines.map((line) => `$ ${line}\n`).join("")}$ cat log\none\ntwo\nthree\n`);
});

test("a line that waits for a running command is kept, and that command is not repeated", async () => {
  const { open, saved } = newBrowser();
  const heredoc = "cat <<EOF\nsome text\nEOF";
  const first = await open();
  first.type("kubectl get pods --watch");
  await first.deliver();
  first.type(heredoc.replaceAll("\n", "\r"));
  expect(saved.queued()).toEqual([heredoc]);
  const second = await open();
  await second.deliver();
  expect(second.state().frame.typed).toEqual([expect.stringMatching(/^timeout .* --watch$/), heredoc]);
});

test("a line that stops the simulation is not entered again, unless only a download has failed", async () => {
  const { open, saved } = newBrowser();
  const first = await open();
  first.type("ls");
  first.dispatch({ kind: "failed", message: "ChunkLoadError" });
  expect(saved.queued()).toEqual(["ls"]);
  (await open()).dispatch({ kind: "failed", message: "a bug" });
  expect(saved.queued()).toEqual([]);
});
