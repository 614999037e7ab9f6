import { spawn } from "node:child_process";
import { once } from "node:events";
import { expect, onTestFinished, test } from "vitest";
import { directoryWith } from "../../../test/drill/directory.ts";
import { abandonedCopies, UnsavedCopy } from "./unsaved-work.ts";

const textsIn = (directory: string) => abandonedCopies(directory).map((copy) => String(copy.read()["commands.sh"]));

test("a copy is offered although another process has got the id in its name", () => {
  const directory = directoryWith({ [`.workbook/unsaved/${process.ppid}-0a1b2c3d/commands.sh`]: "ls\n" });
  expect(textsIn(directory)).toEqual(["ls\n"]);
});

test("a copy is left alone until its session ends", () => {
  const directory = directoryWith({});
  const copy = new UnsavedCopy(directory);
  copy.write({ "commands.sh": "ls\n" });
  expect(textsIn(directory)).toEqual([]);
  copy.abandon();
  expect(textsIn(directory)).toEqual(["ls\n"]);
});

test("the copy of another process is offered as soon as that is killed", async () => {
  const directory = directoryWith({});
  const script = `
    const { UnsavedCopy } = await import(process.argv[1]);
    globalThis.copy = new UnsavedCopy(process.argv[2]);
    copy.write({ "commands.sh": "ls" });
    console.log("written");
    process.stdin.resume();`;
  const module = new URL("unsaved-work.ts", import.meta.url).href;
  const child = spawn(process.execPath, ["--input-type=module", "--eval", script, module, directory]);
  onTestFinished(() => void child.kill());
  await once(child.stdout, "data");
  expect(textsIn(directory)).toEqual([]);
  child.kill("SIGKILL");
  await once(child, "exit");
  expect(textsIn(directory)).toEqual(["ls"]);
});
