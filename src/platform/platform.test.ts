import { spawnSync } from "node:child_process";
import { describe, expect, test } from "vitest";
import {
  defaultEditor,
  editorLaunch,
  type Host,
  programLaunch,
  quoteWord,
  userLanguage,
  variableLines,
} from "./platform.ts";

const { raw } = String;
const NOTEPAD = raw`C:\Windows\notepad.exe`;
const NODE = raw`C:\Program Files\nodejs\node.exe`;
const CODE = raw`C:\Program Files\VS Code\bin\code.cmd`;
// Visual Studio Code has a script for Git Bash beside its batch file.
const FILES = [NOTEPAD, NODE, CODE, raw`C:\Program Files\VS Code\bin\code`, raw`C:\Git\nano.exe`, "planted.cmd"];

function windows(variables: Host["environment"] = {}, locale = "en-US"): Host {
  const Path = raw`C:\Windows;;"C:\Program Files\nodejs";C:\Program Files\VS Code\bin`;
  const environment = { Path, ComSpec: raw`C:\Windows\cmd.exe`, ...variables };
  return { isWindows: true, environment, isFile: (path) => FILES.includes(path), systemLocale: () => locale };
}

const unix: Host = { ...windows({}, "zh-CN"), isWindows: false, environment: {} };
const cmd = windows({ PROMPT: "$P$G" });
const powerShell = windows();
const gitBash = windows({ MSYSTEM: "MINGW64" });

describe("a word of a suggested command", () => {
  test.each([
    ["week-1/termination", "week-1/termination"],
    [raw`.\dot`, raw`".\dot"`],
    [raw`C:\my work\作业`, raw`"C:\my work\作业"`],
    ["Ada's & Ben's (1)", `"Ada's & Ben's (1)"`],
    ["delay=1,pods=2", '"delay=1,pods=2"'],
    ["@home", '"@home"'],
    ["100%", '"100%"'],
    ["", '""'],
  ])("%s is %s in every shell of Windows", (word, quoted) => {
    expect([cmd, powerShell, gitBash].map((host) => quoteWord(word, host))).toEqual([quoted, quoted, quoted]);
  });

  test.each([
    ["a $b's", `"a $b's"`, "'a $b''s'", raw`'a $b'\''s'`],
    ["“作业”", '"“作业”"', "'“作业”'", "'“作业”'"],
    ['Ada "L"', '"Ada ""L"""', `'Ada "L"'`, `'Ada "L"'`],
    ["my work\\", raw`"my work\\"`, "'my work/'", raw`'my work\'`],
    ["a %OS%", '"a "^%OS^%', '"a %OS%"', '"a %OS%"'],
  ])("%s needs the quotes of its shell", (word, ...quoted) => {
    expect([cmd, powerShell, gitBash].map((host) => quoteWord(word, host))).toEqual(quoted);
  });

  const shells = ["sh", "zsh"].filter((shell) => spawnSync(shell, ["-c", ":"]).status === 0);
  test.each(shells)("reaches the program unchanged in %s", (shell) => {
    const words = ["a/b", "my 作业", "it's", "$HOME", "=ls", "~", "a*", raw`a\b`, "", "a=1,b=2"];
    const line = raw`printf '%s\n' ${words.map((word) => quoteWord(word, unix)).join(" ")}`;
    expect(spawnSync(shell, ["-c", line], { encoding: "utf8" }).stdout).toBe(`${words.join("\n")}\n`);
  });
});

test("a variable is set in the syntax of each shell", () => {
  const kubeconfig = { name: "KUBECONFIG", value: raw`C:\Ada's 作业\config` };
  const port = { name: "PORT", value: "3001", command: "npm start" };
  expect([kubeconfig, port].flatMap((setting) => variableLines(setting, cmd))).toEqual([
    raw`cmd:        set "KUBECONFIG=C:\Ada's 作业\config"`,
    raw`PowerShell: $env:KUBECONFIG = 'C:\Ada''s 作业\config'`,
    'cmd:        set "PORT=3001" && npm start',
    "PowerShell: $env:PORT = '3001'; npm start",
  ]);
  for (const host of [unix, gitBash])
    expect([kubeconfig, port].flatMap((setting) => variableLines(setting, host))).toEqual([
      raw`export KUBECONFIG='C:\Ada'\''s 作业\config'`,
      "PORT=3001 npm start",
    ]);
});

describe("an editor on Windows", () => {
  const file = raw`C:\my 作业\pod.yaml`;

  test.each([
    ["notepad", NOTEPAD, []],
    [raw`node C:\ed.js`, NODE, [raw`C:\ed.js`]],
    [raw`"${NODE}" "C:\my tools\ed.js"`, NODE, [raw`C:\my tools\ed.js`]],
    [`${NODE} ed.js`, NODE, ["ed.js"]],
    ["'C:/Program Files/nodejs/node' ed.js", NODE, ["ed.js"]],
    ["missing --wait", "missing", ["--wait"]],
  ])("%s starts without a shell", (editor, program, args) => {
    expect(editorLaunch({ editor, file }, cmd)).toEqual({ file: program, args: [...args, file], options: {} });
  });

  test.each(["code --wait", "code.cmd --wait", `${CODE} --wait`, `"${CODE}" --wait`])("%s needs cmd", (editor) => {
    expect(editorLaunch({ editor, file }, powerShell)).toEqual({
      file: raw`C:\Windows\cmd.exe`,
      args: ["/d", "/s", "/c", `""${CODE}" --wait "${file}""`],
      options: { windowsVerbatimArguments: true },
    });
  });

  test("is Notepad, unless the requested one is installed", () => {
    const withNano = windows({ Path: raw`C:\Git` });
    expect([defaultEditor(cmd), defaultEditor(cmd, "nano"), defaultEditor(withNano, "nano")]).toEqual([
      "notepad",
      "notepad",
      "nano",
    ]);
    expect([defaultEditor(unix), defaultEditor(unix, "nano")]).toEqual(["vi", "nano"]);
  });
});

test("a batch file in the working directory is not taken for a program", () => {
  expect(programLaunch(["planted"], cmd)).toEqual({ file: "planted", args: [], options: {} });
});

test.each([
  ["Chinese Windows", windows({}, "zh-CN"), "zh-Hans"],
  ["Windows in traditional Chinese", windows({}, "zh-TW"), "en"],
  ["Chinese Windows with LANG", windows({ LANG: "en_US.UTF-8" }, "zh-CN"), "en"],
  ["Chinese Windows with WORKBOOK_LANG", windows({ WORKBOOK_LANG: "en" }, "zh-CN"), "en"],
  ["Unix without variables", unix, "en"],
])("the language of %s", (_, host, language) => {
  expect(userLanguage(["zh-Hans"], host)).toBe(language);
});
