// What differs between Unix and Windows: how a shell quotes a word and sets a variable, how a program or an editor is
// started, and where the user's language comes from.
// cspell:ignore MSYSTEM
import { statSync } from "node:fs";
import { win32 } from "node:path";

/** The system that a program runs on. A test can describe another one. */
export interface Host {
  readonly isWindows: boolean;
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly isFile: (path: string) => boolean;
  /** A language tag, from the system's settings. */
  readonly systemLocale: () => string;
}

/** The arguments for `spawn` or `spawnSync`, which report an error if the program does not exist. */
export interface Launch {
  readonly file: string;
  readonly args: readonly string[];
  readonly options: { readonly windowsVerbatimArguments?: boolean };
}

export function thisHost(environment: Host["environment"] = process.env): Host {
  return { isWindows: process.platform === "win32", environment, isFile, systemLocale };
}

function isFile(path: string): boolean {
  try {
    return statSync(path).isFile();
  } catch {
    return false; // The path is missing, unreadable or no valid name.
  }
}

function systemLocale(): string {
  return Intl.DateTimeFormat().resolvedOptions().locale;
}

/**
 * Windows ignores the case of a variable's name, but a copy of `process.env` does not.
 * @param name in capitals
 * @returns empty if it is not set
 */
function windowsVariable({ environment }: Host, name: string): string {
  return Object.entries(environment).find(([other]) => other.toUpperCase() === name)?.[1] ?? "";
}

/** Quotes one word of a command that the user will paste into a shell. */
export function quoteWord(word: string, host: Host): string {
  if (!host.isWindows) return quoteForSh(word);
  // cmd exports PROMPT, and Git Bash MSYSTEM. That is only a guess, so it decides only where double quotes cannot serve all three.
  if (windowsVariable(host, "PROMPT") !== "") return quoteForCmd(word);
  if (!/["$`“”„!]|\\\\|\\$/.test(word)) return inDoubleQuotes(word);
  return isGitBash(host) ? quoteForSh(word) : quoteForPowerShell(word);
}

function isGitBash(host: Host): boolean {
  return windowsVariable(host, "MSYSTEM") !== "";
}

/** zsh expands a word that begins with `=`. */
function quoteForSh(word: string): string {
  return /^(?!=)[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}

/**
 * PowerShell reads a bare comma as a list and `@` as a splat, and Git Bash drops a bare backslash. A program reads
 * backslashes before a quote as escapes, so those are doubled.
 */
function inDoubleQuotes(word: string): string {
  if (/^[\w+=:./-]+$/.test(word)) return word;
  return `"${word.replace(/\\+(?="|$)/g, "$&$&").replaceAll('"', '""')}"`;
}

/** cmd expands `%NAME%` even in quotes, and takes an escape only outside them. */
function quoteForCmd(word: string): string {
  return /%.+%/.test(word) ? word.split("%").map(inDoubleQuotesUnlessEmpty).join("^%") : inDoubleQuotes(word);
}

function inDoubleQuotesUnlessEmpty(part: string): string {
  return part === "" ? "" : inDoubleQuotes(part);
}

/** PowerShell also takes curly quotes for quotes. Version 5.1 passes a final backslash on wrongly, so that becomes a slash. */
function quoteForPowerShell(word: string): string {
  return `'${word.replace(/['‘’‚‛]/g, "$&$&").replace(/\\$/, "/")}'`;
}

/**
 * How to set a variable for a command, or else for the rest of the session. It is one line on Unix and in Git Bash.
 * On Windows there is a labelled line for each shell.
 */
export function variableLines(
  { name, value, command }: { readonly name: string; readonly value: string; readonly command?: string },
  host: Host,
): readonly string[] {
  if (!host.isWindows || isGitBash(host)) {
    const assignment = `${name}=${quoteForSh(value)}`;
    return [command === undefined ? `export ${assignment}` : `${assignment} ${command}`];
  }
  // Both are given, because npm starts a script through cmd, whichever shell the user has.
  return [
    `cmd:        set "${name}=${value}"${command === undefined ? "" : ` && ${command}`}`,
    `PowerShell: $env:${name} = ${quoteForPowerShell(value)}${command === undefined ? "" : `; ${command}`}`,
  ];
}

/** How to start a program with these arguments, which reach it unchanged. */
export function programLaunch([program = "", ...args]: readonly string[], host: Host): Launch {
  const file = host.isWindows ? findOnWindows(program, host) : undefined;
  if (file === undefined || !/\.(?:cmd|bat)$/i.test(file)) return { file: file ?? program, args, options: {} };
  // Only cmd can run a batch file, such as the `code` of Visual Studio Code.
  const line = [file, ...args].map(quoteForCmd).join(" ");
  return {
    file: windowsVariable(host, "COMSPEC") || "cmd.exe",
    args: ["/d", "/s", "/c", `"${line}"`],
    options: { windowsVerbatimArguments: true },
  };
}

/** The executable or batch file that a name or a path stands for, with or without its ending. */
export function findOnWindows(program: string, host: Host): string | undefined {
  // Unlike cmd, this does not search the working directory, which may hold a learner's files.
  const directories = windowsVariable(host, "PATH").replaceAll('"', "").split(";").filter(Boolean);
  const paths = /[\\/]/.test(program) ? [program] : directories.map((directory) => win32.join(directory, program));
  const endings = /\.(?:com|exe|bat|cmd)$/i.test(program) ? [""] : [".com", ".exe", ".bat", ".cmd"];
  return paths.flatMap((path) => endings.map((ending) => win32.normalize(path + ending))).find(host.isFile);
}

/** The editor for a user who has set none. On Windows, a requested one such as `nano` counts only if it is installed. */
export function defaultEditor(host: Host, requested?: string): string {
  if (!host.isWindows) return requested ?? "vi";
  return requested !== undefined && findOnWindows(requested, host) !== undefined ? requested : "notepad";
}

/** How to open a file. `editor` is a command line, as in the variable EDITOR. */
export function editorLaunch({ editor, file }: { readonly editor: string; readonly file: string }, host: Host): Launch {
  if (host.isWindows) return programLaunch([...splitOnWindows(editor, host), file], host);
  // Only an editor with quotes needs a shell. Source: kubectl pkg/cmd/util/editor/editor.go defaultEnvEditor.
  const words = /["'\\]/.test(editor) ? ["/bin/sh", "-c", `${editor} "$1"`, "sh"] : editor.split(" ");
  return programLaunch([...words, file], host);
}

/**
 * Splits a command line into its program and arguments. A backslash is no escape. As Windows does, it accepts a
 * program whose path has spaces but no quotes.
 */
function splitOnWindows(line: string, host: Host): readonly string[] {
  const words = Array.from(
    line.matchAll(/'([^']*)'(?!\S)|(?:"[^"]*"|\S)+/g),
    ([word, inSingleQuotes]) => inSingleQuotes ?? word.replaceAll('"', ""),
  );
  for (let length = 1; length <= words.length; length++) {
    const program = words.slice(0, length).join(" ");
    if (findOnWindows(program, host) !== undefined) return [program, ...words.slice(length)];
  }
  return words;
}

/** The one of the `known` languages that WORKBOOK_LANG or else the locale names, or "en". */
export function userLanguage(known: readonly string[], host: Host): string {
  const { WORKBOOK_LANG = "", LC_ALL, LC_MESSAGES, LANG } = host.environment;
  // Windows normally has none of these variables.
  const locale = [LC_ALL, LC_MESSAGES, LANG].find(Boolean) ?? (host.isWindows ? host.systemLocale() : "");
  // The output is UTF-8, so a terminal with another encoding gets English.
  const isUtf8 = !/\.(?!utf-?8)/i.test(locale);
  return languageNamed(WORKBOOK_LANG, known) ?? (isUtf8 ? languageNamed(locale, known) : undefined) ?? "en";
}

/** Takes a language tag or a POSIX locale. The script must match too: `zh_CN` is `zh-Hans`, but `zh_TW` is not. */
export function languageNamed(name: string, known: readonly string[]): string | undefined {
  const [tag, primary = ""] = /^([a-z]{2,3})(?:[-_][a-z]{4})?(?:[-_][a-z]{2})?(?=$|[.@])/i.exec(name) ?? [];
  if (primary.toLowerCase() === "en") return "en";
  if (tag === undefined) return undefined;
  return known.find((language) => withScript(language) === withScript(tag.replaceAll("_", "-")));
}

function withScript(tag: string): string {
  const { language, script } = new Intl.Locale(tag).maximize();
  return `${language}-${script}`;
}
