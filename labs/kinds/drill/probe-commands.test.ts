import { expect, test } from "vitest";
import { alwaysSucceeds } from "./probe-commands.ts";

const CHECK = "curl -f localhost:8080";
const script = (text: string): string[] => ["/bin/sh", "-c", text];

test.each(
  [
    ["/bin/true"],
    ["busybox", "true"],
    ["echo", "I'm ready!"],
    ["ls", "-l", "/"],
    ["ls", "/app"],
    ["cat", "/etc/hostname"],
    ["node", "--version"],
    ["bash", "-eo", "pipefail", "-c", "exit 0;"],
    ["sh", "-ec", `${CHECK} || true`],
    script(":"),
    script("# Not written yet.\n"),
    script("[ -d /tmp ]"),
    script('echo "ready (for now)" && exit 0'),
    script(`${CHECK} >/dev/null 2>&1 || exit 0`),
    script(`${CHECK} && echo up || echo down`),
    script(`${CHECK}\necho done`),
    script(`${CHECK} | head -n 1`),
    script(`${CHECK} &`),
    script(`if ${CHECK}; then echo up; else echo down; fi`),
  ].map((command) => [command]),
)("%j always succeeds", (command) => {
  expect(alwaysSucceeds({ exec: { command } })).toBe(true);
});

test.each(
  [
    ["/check", "true"],
    ["lsof"],
    ["echoping", "localhost"],
    ["cat", "/tmp/ready"],
    ["sh", "/check.sh"],
    ["sh", "-ec", `${CHECK}; echo up`],
    script(`set -e\n${CHECK}\nexit 0`),
    script(`set -o pipefail; ${CHECK} | head -n 1`),
    script(`${CHECK} && echo up`),
    script(`${CHECK} || exit 1; exit 0`),
    script(`${CHECK}; exit $?`),
    script(`${CHECK} || { exit 1; }; true`),
    script(`exec ${CHECK}; true`),
    script(". /check.sh; true"),
    script("ls /tmp/ready && echo up"),
    script("echo ping | nc localhost 8080"),
    script("echo > /dev/tcp/localhost/8080"),
    script(": < /dev/tcp/localhost/8080"),
    script(`until ${CHECK}; do sleep 1; done; true`),
    script(`if ${CHECK}; then exit 0; else exit 1; fi`),
    script(`if [ -f /tmp/started ]; then ${CHECK}; else true; fi`),
  ].map((command) => [command]),
)("%j can fail", (command) => {
  expect(alwaysSucceeds({ exec: { command } })).toBe(false);
});
