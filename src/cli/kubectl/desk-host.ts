import { isUtf8 } from "node:buffer";
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import type { CommandAnswer, CommandAsk } from "@workbook/engine";
import { edit } from "./editor.ts";
import { launch } from "./launch.ts";
import { manualAt } from "./manuals.ts";
import { readUrl } from "./read-url.ts";
import { ROOT } from "../root.ts";
import { systemWords } from "../system-error.ts";
import type { Terminal } from "../terminal.ts";
import { passInput, readInput } from "./standard-input.ts";
import type { ClusterServer } from "./cluster-server.ts";

/** Bytes that are not valid UTF-8 become lone surrogates, which engine/formats/encoding/utf8.ts turns back into bytes. */
function textOf(bytes: Buffer): string {
  if (isUtf8(bytes)) return bytes.toString("utf8");
  return Array.from(bytes, (byte) => String.fromCharCode(byte < 0x80 ? byte : 0xdc00 + byte)).join("");
}

/** Answers what a command asks: files and standard input from this machine, requests from a cluster. */
export class DeskHost {
  private readonly terminal: Terminal;
  private readonly cluster: ClusterServer;
  private stopTyping: (() => void) | undefined;

  constructor(terminal: Terminal, cluster: ClusterServer) {
    this.terminal = terminal;
    this.cluster = cluster;
  }

  /** Runs a command to its end; the result is its exit code. */
  async run<Result>(command: Generator<CommandAsk, Result, CommandAnswer>): Promise<Result> {
    try {
      let turn = command.next();
      while (turn.done !== true) turn = command.next(await this.answer(turn.value));
      return turn.value;
    } finally {
      this.stopTyping?.();
    }
  }

  private async answer(ask: CommandAsk): Promise<CommandAnswer> {
    switch (ask.kind) {
      case "request":
        return await this.cluster.exchange(ask.request, ask);
      case "open":
        return await this.cluster.open(ask.request, ask);
      case "next":
        return await this.cluster.next(ask.stream, ask.timeoutMillis);
      case "feed":
        this.cluster.feed(ask.stream, ask.channel, ask.text);
        return { kind: "done" };
      case "type": {
        const areKeys = this.cluster.beginTyping() && ask.isTerminal;
        this.stopTyping = passInput((channel, text) => this.cluster.feed(ask.stream, channel, text), areKeys);
        return { kind: "done" };
      }
      case "fetch":
        return await readUrl(ask.url);
      case "sleep":
        await this.cluster.sleep(ask.millis);
        return { kind: "done" };
      case "not-simulated":
      case "note":
        return { kind: "done" };
      case "call":
        return { kind: "unreachable", message: "connection refused" };
      case "proxy":
        return await this.cluster.proxy(ask, () => {
          if (ask.below !== undefined) this.terminal.out(`Handling connection for ${ask.port}\n`);
        });
      case "now":
        return { kind: "now", millis: this.cluster.now() };
      case "remove":
      case "make-directory":
      case "keep":
      case "start-job":
      case "order-job":
      case "enter":
      case "written":
        throw new Error(`kubectl never asks to ${ask.kind}: only the learner's shell does`);
      default:
        return this.local(ask);
    }
  }

  private local(
    ask: Extract<CommandAsk, { readonly kind: "print" | "read" | "write" | "stdin" | "edit" | "launch" }>,
  ): CommandAnswer {
    switch (ask.kind) {
      case "print":
        if (ask.to === "stdout") this.terminal.out(ask.text);
        else this.terminal.error(ask.text);
        return { kind: "done" };
      case "read":
        return this.read(ask.path);
      case "write":
        return this.write(ask.path, ask.text);
      case "stdin":
        return { kind: "file", text: readInput(ask.isLine === true) };
      case "launch":
        return launch(ask, this.terminal);
      case "edit":
        return edit(ask.path, ask.text, this.terminal);
    }
  }

  private read(path: string): CommandAnswer {
    const manual = manualAt(path, ROOT);
    if (manual !== undefined) return { kind: "file", text: manual };
    const place = resolve(this.terminal.workingDirectory, path);
    const status = statSync(place, { throwIfNoEntry: false });
    if (status === undefined) return { kind: "missing" };
    try {
      if (status.isDirectory()) return { kind: "file", text: "", entries: readdirSync(place) };
      return { kind: "file", text: textOf(readFileSync(place)) };
    } catch (error) {
      return { kind: "denied", message: `open ${path}: ${systemWords(error)}` };
    }
  }

  private write(path: string, text: string): CommandAnswer {
    const place = resolve(this.terminal.workingDirectory, path);
    const missing = firstMissing(dirname(place));
    try {
      if (missing !== undefined) mkdirSync(dirname(place), { recursive: true });
      writeFileSync(place, text);
      return { kind: "done" };
    } catch (error) {
      const tried = missing === undefined ? `open ${place}` : `mkdir ${missing}`;
      return { kind: "denied", message: `${tried}: ${systemWords(error)}` };
    }
  }
}

/** The uppermost folder that is not there. */
function firstMissing(folder: string): string | undefined {
  if (existsSync(folder)) return undefined;
  return firstMissing(dirname(folder)) ?? folder;
}
