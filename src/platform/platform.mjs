// What differs between Unix and Windows: how a shell quotes a word and sets a variable, how a program or an editor is
// started, and where the user's language comes from. Plain JavaScript, because `npm start` loads it before it checks that Node.js runs TypeScript.
// cspell:ignore MSYSTEM
import { statSync } from "node:fs";
import { win32 } from "node:path";

/** @typedef {import("./platform.d.mts").Host} Host */

/** @type {typeof import("./platform.d.mts").thisHost} */
export function thisHost(environment = process.env) {
  return { isWindows: process.platform === "win32", environment, isFile, systemLocale };
}

/** @param {string} path */
function isFile(path) {
  try {
    return statSync(path).isFile();
  } catch {
    return false; // The path is missing, unreadable or no valid name.
  }
}

function systemLocale() {
  return Intl.DateTimeFormat().resolvedOptions().locale;
}

/**
 * Windows ignores the case of a variable's name, but a copy of `process.env` does not.
 * @param {Host} host
 * @param {string} name in capitals
 * @returns {string} empty if it is not set
 */
function windowsVariable({ environment }, name) {
  return Object.entries(environment).find(([other]) => other.toUpperCase() === name)?.[1] ?? "";
}

/** @type {typeof import("./platform.d.mts").quoteWord} */
export function quoteWord(word, host) {
  if (!host.isWindows) return quoteForSh(word);
  // cmd exports PROMPT, and Git Bash MSYSTEM. That is only a guess, so it decides only where double quotes cannot serve all three.
  if (windowsVariable(host, "PROMPT") !== "") return quoteForCmd(word);
  if (!/["$`“”„!]|\\\\|\\$/.test(word)) return inDoubleQuotes(word);
  return isGitBash(host) ? quoteForSh(word) : quoteForPowerShell(word);
}

/** @param {Host} host */
function isGitBash(host) {
  return windowsVariable(host, "MSYSTEM") !== "";
}

/**
 * zsh expands a word that begins with `=`.
 * @param {string} word
 */
function quoteForSh(word) {
  return /^(?!=)[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}

/**
 * PowerShell reads a bare comma as a list and `@` as a splat, and Git Bash drops a bare backslash. A program reads
 * backslashes before a quote as escapes, so those are doubled.
 * @param {string} word
 */
function inDoubleQuotes(word) {
  if (/^[\w+=:./-]+$/.test(word)) return word;
  return `"${word.replace(/\\+(?="|$)/g, "$&$&").replaceAll('"', '""')}"`;
}

/**
 * cmd expands `%NAME%` even in quotes, and takes an escape only outside them.
 * @param {string} word
 */
function quoteForCmd(word) {
  return /%.+%/.test(word) ? word.split("%").map(inDoubleQuotesUnlessEmpty).join("^%") : inDoubleQuotes(word);
}

/** @param {string} part */
function inDoubleQuotesUnlessEmpty(part) {
  return part === "" ? "" : inDoubleQuotes(part);
}

/**
 * PowerShell also takes curly quotes for quotes. Version 5.1 passes a final backslash on wrongly, so that becomes a slash.
 * @param {string} word
 */
function quoteForPowerShell(word) {
  return `'${word.replace(/['‘’‚‛]/g, "$&$&").replace(/\\$/, "/")}'`;
}

/** @type {typeof import("./platform.d.mts").variableLines} */
export function variableLines({ name, value, command }, host) {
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

/** @type {typeof import("./platform.d.mts").programLaunch} */
export function programLaunch([program = "", ...args], host) {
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

/** @type {typeof import("./platform.d.mts").findOnWindows} */
export function findOnWindows(program, host) {
  // Unlike cmd, this does not search the working directory, which may hold a learner's files.
  const directories = windowsVariable(host, "PATH").replaceAll('"', "").split(";").filter(Boolean);
  const paths = /[\\/]/.test(program) ? [program] : directories.map((directory) => win32.join(directory, program));
  const endings = /\.(?:com|exe|bat|cmd)$/i.test(program) ? [""] : [".com", ".exe", ".bat", ".cmd"];
  return paths.flatMap((path) => endings.map((ending) => win32.normalize(path + ending))).find(host.isFile);
}

/** @type {typeof import("./platform.d.mts").defaultEditor} */
export function defaultEditor(host, requested) {
  if (!host.isWindows) return requested ?? "vi";
  return requested !== undefined && findOnWindows(requested, host) !== undefined ? requested : "notepad";
}

/** @type {typeof import("./platform.d.mts").editorLaunch} */
export function editorLaunch({ editor, file }, host) {
  if (host.isWindows) return programLaunch([...splitOnWindows(editor, host), file], host);
  // Only an editor with quotes needs a shell. Source: kubectl pkg/cmd/util/editor/editor.go defaultEnvEditor.
  const words = /["'\\]/.test(editor) ? ["/bin/sh", "-c", `${editor} "$1"`, "sh"] : editor.split(" ");
  return programLaunch([...words, file], host);
}

/**
 * Splits a command line into its program and arguments. A backslash is no escape. As Windows does, it accepts a
 * program whose path has spaces but no quotes.
 * @param {string} line
 * @param {Host} host
 * @returns {readonly string[]}
 */
function splitOnWindows(line, host) {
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

/** @type {typeof import("./platform.d.mts").userLanguage} */
export function userLanguage(known, host) {
  const { WORKBOOK_LANG = "", LC_ALL, LC_MESSAGES, LANG } = host.environment;
  // Windows normally has none of these variables.
  const locale = [LC_ALL, LC_MESSAGES, LANG].find(Boolean) ?? (host.isWindows ? host.systemLocale() : "");
  // The output is UTF-8, so a terminal with another encoding gets English.
  const isUtf8 = !/\.(?!utf-?8)/i.test(locale);
  return languageNamed(WORKBOOK_LANG, known) ?? (isUtf8 ? languageNamed(locale, known) : undefined) ?? "en";
}

/** @type {typeof import("./platform.d.mts").languageNamed} */
export function languageNamed(name, known) {
  const [tag, primary = ""] = /^([a-z]{2,3})(?:[-_][a-z]{4})?(?:[-_][a-z]{2})?(?=$|[.@])/i.exec(name) ?? [];
  if (primary.toLowerCase() === "en") return "en";
  if (tag === undefined) return undefined;
  return known.find((language) => withScript(language) === withScript(tag.replaceAll("_", "-")));
}

/** @param {string} tag */
function withScript(tag) {
  const { language, script } = new Intl.Locale(tag).maximize();
  return `${language}-${script}`;
}
