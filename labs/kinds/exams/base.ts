// The shell of the host `base`, where an exam begins, and ssh between it and the tasks' hosts. `base` has no simulated
// world.
import type { Translation } from "../../text/translation.ts";
import type { PaperSheet, TaskSheet } from "./paper.ts";
import { type ExamText, examTextIn } from "./text/catalog.ts";

export const BASE_PROMPT = "learner@base$ ";

/** The task whose host the learner is logged in to, and the current prompt there. */
export interface Login {
  readonly task: TaskSheet;
  readonly prompt: string | undefined;
}

export type ExamShellAction =
  /** Run the line in the task's world. */
  | { readonly kind: "run" }
  /** Run the line in the task's world, then return to base and print the text. */
  | { readonly kind: "leave"; readonly text: string }
  | { readonly kind: "enter"; readonly task: TaskSheet }
  | { readonly kind: "print"; readonly text: string; readonly exitCode: number }
  /** `exit` on base. */
  | { readonly kind: "quit" };

const EXIT = /^(?:exit|logout)(?:\s+\d+)?$/;
const SSH = /^ssh\s+(?:-[tTq]+\s+)*(?:learner@)?([\w.-]+)(.*)$/s;

/** Decides how to handle a typed line. `login` is undefined on base. */
export function route(
  sheet: PaperSheet,
  login: Login | undefined,
  typed: string,
  translation?: Translation,
): ExamShellAction {
  const examText = examTextIn(translation);
  const line = typed.trim();
  const [, number] = /^tasks?(?:\s+(\w+))?$/.exec(line) ?? [];
  if (line === "tasks" || (line === "task" && login === undefined)) return printAction(taskList(sheet));
  if (line === "task" || number !== undefined) {
    const task = sheet.tasks.find((candidate) => String(candidate.number) === (number ?? String(login?.task.number)));
    return task
      ? printAction(taskText(task, translation))
      : printAction(examText.noSuchTask({ count: sheet.tasks.length }), 1);
  }
  const [, host, rest = ""] = SSH.exec(line) ?? [];
  const target = sheet.tasks.find((task) => task.host === host);
  if (login !== undefined) return routeOnHost(login, line, target !== undefined || host === "base", examText);
  if (host === undefined) return routeOnBase(sheet, line, translation);
  if (target === undefined)
    return printAction(`ssh: Could not resolve hostname ${host}: Name or service not known`, 255);
  return rest === "" ? { kind: "enter", task: target } : printAction(examText.sshAlone({ host }), 255);
}

function routeOnHost(
  { task: { host }, prompt }: Login,
  line: string,
  isNested: boolean,
  examText: ExamText,
): ExamShellAction {
  if (isNested) return printAction(examText.nestedSsh({ host }), 255);
  // At any other prompt, `exit` only ends root's shell or a session on a node or in a container.
  const isLogout = EXIT.test(line) && prompt === `learner@${host}$ `;
  return isLogout ? { kind: "leave", text: `logout\nConnection to ${host} closed.\n` } : { kind: "run" };
}

const ONLY_ON_HOSTS: readonly string[] = ["kubectl", "k", "helm", "kustomize", "yq", "docker", "podman", "etcdctl"];

function routeOnBase(sheet: PaperSheet, line: string, translation: Translation | undefined): ExamShellAction {
  const examText = examTextIn(translation);
  const [program = ""] = line.split(/\s/);
  if (EXIT.test(line)) return { kind: "quit" };
  if (line === "" || line.startsWith("#")) return { kind: "print", text: "", exitCode: 0 };
  if (line === "clear") return { kind: "print", text: "\u001B[H\u001B[2J\u001B[3J", exitCode: 0 };
  if (line === "hostname") return printAction("base");
  if (line === "whoami") return printAction("learner");
  if (line === "pwd") return printAction("/home/learner");
  if (program === "echo") return echo(line, examText);
  if (line === "help") return printAction(baseHelp(sheet, translation));
  if (ONLY_ON_HOSTS.includes(program))
    return printAction(`bash: ${program}: command not found\n${examText.noTools()}`, 127);
  return printAction(examText.notOnBase(), 1);
}

/** A word without expansions, patterns or operators, for which base would need a whole shell. */
const LITERAL = /^(?:'[^']*'|"[^"$`\\]*"|[^'"$`\\|&;<>()*?[{~])*$/;

function echo(line: string, examText: ExamText): ExamShellAction {
  const tokens = line.match(/(?:'[^']*'|"[^"]*"|\S)+/g) ?? [];
  const commentIndex = tokens.findIndex((word) => word.startsWith("#"));
  const rawArgs = tokens.slice(1, commentIndex < 0 ? undefined : commentIndex);
  const args = rawArgs.map((word) => word.replace(/(['"])(.*?)\1/gs, "$2"));
  const omitsNewline = args[0] === "-n";
  const rest = args.slice(Number(omitsNewline));
  const needsShell =
    line.includes("\n") || !rawArgs.every((word) => LITERAL.test(word)) || /^-[neE]+$/.test(rest[0] ?? "");
  if (needsShell) return printAction(examText.notOnBase(), 1);
  return { kind: "print", text: rest.join(" ") + (omitsNewline ? "" : "\n"), exitCode: 0 };
}

export function baseHelp({ tasks }: PaperSheet, translation?: Translation): string {
  const examText = examTextIn(translation);
  return examText.help({ host: tasks[0]?.host ?? "" });
}

export function taskList({ tasks }: PaperSheet): string {
  const row = ({ number, host, weight, title }: TaskSheet): string =>
    `${String(number).padStart(2)}  ${host}  ${weight.toFixed(1).padStart(4)}%  ${title}`;
  return tasks.map(row).join("\n");
}

/** Formats a task as Markdown. */
export function taskText({ number, title, host, weight, task }: TaskSheet, translation?: Translation): string {
  const examText = examTextIn(translation);
  const heading = examText.taskHeading({ number, title });
  return `## ${heading}\n\n${examText.taskHost({ host, weight: weight.toFixed(1) })}\n\n${task}`;
}

function printAction(text: string, exitCode = 0): ExamShellAction {
  return { kind: "print", text: `${text}\n`, exitCode };
}
