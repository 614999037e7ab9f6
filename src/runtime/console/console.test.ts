import { Terminal } from "@xterm/headless";
import { expect, test } from "vitest";
import type { SessionFrame, Session } from "../protocol/session.ts";
import { type Console, createConsole } from "./console.ts";

/** A session that says what it was asked, and answers when told to. */
function fakeSession(): {
  readonly session: Session;
  readonly lines: string[];
  expected(): readonly string[];
  finish(output: string, isAnnounced?: boolean): void;
} {
  const lines: string[] = [];
  let expected: readonly string[] = [];
  let ended = 0;
  const ears: ((output: string) => void)[] = [];
  const listeners: (() => void)[] = [];
  const session = {
    state: () => ({
      status: "ready",
      error: undefined,
      log: [],
      frame: { ended, prompt: lines.at(-1) === "enter" ? "/ # " : undefined } as SessionFrame,
    }),
    subscribe: (listener: () => void) => {
      listeners.push(listener);
      return () => {};
    },
    listen: (ear: (output: string) => void) => {
      ears.push(ear);
      return () => {};
    },
    command: (line: string) => lines.push(line),
    interrupt: () => lines.push("^C"),
    expect: (ahead: readonly string[]) => (expected = ahead),
    complete: () => Promise.resolve({ insert: "", options: ["pods", "pod"] }),
  } as unknown as Session;
  const finish = (output: string, isAnnounced = true): void => {
    ended += 1;
    for (const ear of ears) ear(output);
    if (isAnnounced) for (const listener of listeners) listener();
  };
  return { session, lines, expected: () => expected, finish };
}

async function screenOf(terminal: Terminal): Promise<string> {
  await new Promise<void>((resolve) => terminal.write("", resolve));
  const rows = Array.from(
    { length: 10 },
    (_, index) => terminal.buffer.active.getLine(index)?.translateToString(true) ?? "",
  );
  return rows.join("\n").trimEnd();
}

function start(): ReturnType<typeof fakeSession> & { readonly terminal: Terminal; readonly offer: Console["offer"] } {
  const terminal = new Terminal({ cols: 40, rows: 10, allowProposedApi: true });
  const fake = fakeSession();
  const { offer } = createConsole(terminal, { session: fake.session });
  return { ...fake, terminal, offer };
}

test("a line is handed over, its output follows, the prompt comes back", async () => {
  const { terminal, lines, finish } = start();
  terminal.input("ls\r");
  expect(lines).toEqual(["ls"]);
  finish("web.yaml\n");
  expect(await screenOf(terminal)).toBe("$ ls\nweb.yaml\n$");
});

test.each([
  [80, `$ ls\none\n$ ${"x".repeat(50)}y`],
  [30, `$ ls\none\n$ ${"x".repeat(28)}\n${"x".repeat(22)}y`],
])("a wrapped line is drawn again when the screen changes to %i columns", async (columns, expected) => {
  const { terminal, finish } = start();
  terminal.input("ls\r");
  finish("one\n");
  terminal.input("x".repeat(50));
  await screenOf(terminal);
  terminal.resize(columns, 10);
  terminal.input("y");
  expect(await screenOf(terminal)).toBe(expected);
});

test("keys keep their order when one is pressed between the output and the prompt", async () => {
  const { terminal, finish } = start();
  terminal.input("ls\rpw");
  finish("web.yaml", false);
  terminal.input("d");
  expect(await screenOf(terminal)).toBe("$ ls\nweb.yaml\n$ pwd");
});

test("a paste beyond the limit is refused, and the line typed so far stays", async () => {
  const { terminal, lines } = start();
  terminal.input("ls");
  terminal.input(`${"x".repeat(70_000)}\r`);
  expect(await screenOf(terminal)).toMatch(/simulation limit.*\$ ls$/s);
  expect(lines).toEqual([]);
});

test("in a container the prompt is that of its shell", async () => {
  const { terminal, finish } = start();
  terminal.input("enter\r");
  finish("");
  terminal.input("exit\r");
  finish("");
  expect(await screenOf(terminal)).toBe("$ enter\n/ # exit\n$");
});

test("what is typed while a command runs waits for it", async () => {
  const { terminal, lines, finish } = start();
  terminal.input("one\r");
  terminal.input("two\rthr");
  expect(lines).toEqual(["one"]);
  finish("");
  expect(lines).toEqual(["one", "two"]);
  finish("");
  expect(await screenOf(terminal)).toBe("$ one\n$ two\n$ thr");
});

test("a line that is entered while a command runs is expected until it is sent", () => {
  const { terminal, lines, expected, finish } = start();
  terminal.input("one\r");
  terminal.input("tow\x7f\x7fwo\rcat > a <<EOF\rx\rEOF\rfour");
  expect(expected()).toEqual(["two", "cat > a <<EOF\nx\nEOF"]);
  finish("");
  expect([lines, expected()]).toEqual([["one", "two"], ["cat > a <<EOF\nx\nEOF"]]);
  terminal.input("\x03");
  expect(expected()).toEqual([]);
});

test("Ctrl-C reaches the command that runs, else drops the line", async () => {
  const { terminal, lines, finish } = start();
  terminal.input("ls -w\r");
  terminal.input("\x03");
  expect(lines).toEqual(["ls -w", "^C"]);
  finish("");
  terminal.input("abc\x03");
  expect(await screenOf(terminal)).toBe("$ ls -w\n^C\n$ abc^C\n$");
});

test("a here-document is one command", () => {
  const { terminal, lines } = start();
  terminal.input("cat > a <<EOF\rx: 1\rEOF\r");
  expect(lines).toEqual(["cat > a <<EOF\nx: 1\nEOF"]);
});

test("Tab lists what there is to choose from", async () => {
  const { terminal } = start();
  terminal.input("kubectl get p\t");
  await Promise.resolve();
  expect(await screenOf(terminal)).toBe("$ kubectl get p\npods  pod\n$ kubectl get p");
});

test("what is typed right after Tab comes behind what Tab puts in", async () => {
  const { terminal, lines, session } = start();
  session.complete = () => Promise.resolve({ insert: "ds ", options: [] });
  terminal.input("kubectl get po\t-w\r");
  await screenOf(terminal);
  expect(lines).toEqual(["kubectl get pods -w"]);
});

test("Ctrl+C right after Tab ends the line, and the next one begins empty", async () => {
  const { terminal, lines, session } = start();
  session.complete = () => Promise.resolve({ insert: "ds ", options: [] });
  for (const keys of ["kubectl get po\t", "\x03", "ls\r"]) terminal.input(keys);
  await screenOf(terminal);
  expect(lines).toEqual(["ls"]);
});

test("clear leaves the prompt alone on the screen", async () => {
  const { terminal, finish } = start();
  terminal.input("ls\r");
  finish("web.yaml\n");
  terminal.input("clear\r");
  expect(await screenOf(terminal)).toBe("$");
});

test("what is printed without a last newline stays, and the prompt comes below it", async () => {
  const { terminal, finish } = start();
  terminal.input("get name\r");
  finish("web");
  expect(await screenOf(terminal)).toBe("$ get name\nweb\n$");
});

test("what stood in the terminal is shown again, and can be recalled", async () => {
  const terminal = new Terminal({ cols: 40, rows: 10, allowProposedApi: true });
  createConsole(terminal, { session: fakeSession().session, transcript: { text: "$ first\none\n" } });
  terminal.input("\x1b[A");
  expect(await screenOf(terminal)).toBe("$ first\none\n$ first");
});

test("each line is kept with the prompt that stood before it", async () => {
  const terminal = new Terminal({ cols: 40, rows: 10, allowProposedApi: true });
  const { session, finish } = fakeSession();
  const transcript = { text: "" };
  createConsole(terminal, { session, transcript });
  terminal.input("enter\r");
  finish("");
  terminal.input("ls\r");
  await screenOf(terminal);
  expect(transcript.text).toBe("$ enter\n/ # ls\n");
});

test("output that arrives at the prompt goes above the line being typed", async () => {
  const { terminal, finish } = start();
  terminal.input("echo half");
  finish("from a job\n");
  expect(await screenOf(terminal)).toBe("from a job\n$ echo half");
});

test("a command with full-width punctuation gets a hint, and runs as it was typed", async () => {
  const { terminal, lines } = start();
  terminal.input("ls ｜ wc\r");
  expect(lines).toEqual(["ls ｜ wc"]);
  expect((await screenOf(terminal)).replaceAll(/\s/g, "")).toContain("character(｜).Ifyoumeant|,typethatinstead.");
});

test.each([
  ["Enter runs it", "etcdctl member list", [""], "etcdctl member list"],
  ["a pasted command replaces it", "etcdctl member list", ["ssh a ls"], "ssh a ls"],
  ["a typed command replaces it", "etcdctl member list", ["l", "s"], "ls"],
  ["an option continues it", "etcdctl member list", [" ", "-w", " table"], "etcdctl member list -w table"],
  ["a value completes it", "ssh a ip route add ", ["default via b"], "ssh a ip route add default via b"],
  ["a pasted command replaces an incomplete one", "ssh a ip route add ", ["ssh b ls"], "ssh b ls"],
  ["a command completes one that runs it", "kubectl exec a -- ", ["curl b"], "kubectl exec a -- curl b"],
  ["an edited one stays", "kubectl get pods", ["\x7f", "s"], "kubectl get pods"],
])("an offer waits at the prompt, and %s", (_, offered, inputs, entered) => {
  const { terminal, offer, lines } = start();
  offer(offered);
  for (const input of [...inputs, "\r"]) terminal.input(input);
  expect(lines).toEqual([entered]);
});

test("several pasted lines replace an offer that was made while a command ran", () => {
  const { terminal, offer, lines, expected, finish } = start();
  terminal.input("sleep 1\r");
  offer("ssh a ip route add ");
  terminal.input("ls\rpwd\r");
  expect(expected()).toEqual(["ls", "pwd"]);
  finish("");
  expect(lines).toEqual(["sleep 1", "ls"]);
});

test.each([
  ["a", "ssh a ls"],
  ["\x7f", "ssh  ls"],
  ["\x05/", "ssh NODE ls/"],
  ["kubectl get pods", "kubectl get pods"],
])("an offer's placeholder is highlighted until %j is typed", async (input, line) => {
  const { terminal, offer } = start();
  const highlighted = (): string =>
    Array.from({ length: terminal.cols }, (_, x) => terminal.buffer.active.getLine(0)?.getCell(x))
      .map((cell) => (cell?.isInverse() ? cell.getChars() : ""))
      .join("");
  offer("ssh NODE ls", { start: 4, end: 8 });
  expect([await screenOf(terminal), highlighted()]).toEqual(["$ ssh NODE ls", "NODE"]);
  terminal.input(input);
  expect([await screenOf(terminal), highlighted()]).toEqual([`$ ${line}`, ""]);
});

test("the output of a wrapped line begins below it, wherever the cursor was", async () => {
  const { terminal, finish } = start();
  terminal.input(`${"x".repeat(50)}\x01\r`);
  finish("out\n");
  expect(await screenOf(terminal)).toBe(`$ ${"x".repeat(38)}\n${"x".repeat(12)}\nout\n$`);
});
