import { expect, test } from "vitest";
import { hookOf, lengthenedHook } from "./hooks.ts";

const containerWith = (command: readonly string[], image = "web"): Parameters<typeof hookOf>[0] => ({
  name: "web",
  image,
  env: [{ name: "DELAY", value: "7" }],
  lifecycle: { preStop: { exec: { command } } },
});
const script = (text: string): readonly string[] => ["/bin/sh", "-c", text];

test.each<[readonly string[], string, number]>([
  [["/bin/sleep", "10"], "sleep", 10],
  [["busybox", "sleep", "1m", "5"], "sleep", 65],
  [["bash", "-eo", "pipefail", "-c", 'exec sleep "10s"'], "sleep", 10],
  [script("sleep ${DELAY:-1}"), "sleep", 7],
  [script("touch /tmp/shutdown && sleep 10 > /dev/null 2>&1"), "other", 10],
  [script("sleep 5; nginx -s quit; exit"), "other", 5],
  [script("sleep 1\nkill 1\nsleep 10"), "late", 1],
  [script("nginx -s quit; sleep 10"), "late", 0],
  [["sh", "-c", "sleep", "10"], "broken", 0],
  [["sleep 10"], "broken", 0],
  [["sh -c", "sleep 10"], "broken", 0],
  [["sh", "sleep 10"], "broken", 0],
  [["sleep", "10;", "nginx", "-s", "quit"], "broken", 0],
  [["sleep", "$(DELAY)"], "broken", 0],
  [["sleep", "$DELAY"], "broken", 0],
  [script("sleep 500ms"), "broken", 0],
  [script("sleep $UNSET"), "other", 0],
  [script("sleep 10 &"), "other", 0],
  [script("echo sleep 10"), "other", 0],
  [script('echo "a; sleep 10" # ; sleep 10'), "other", 0],
  [script("true || sleep 10"), "other", 0],
  [script("exit 0; sleep 10"), "other", 0],
  [script("if [ -f /busy ]; then\n sleep 10\nfi"), "other", 0],
])("the hook %j is read as %s, with %i s", (command, kind, seconds) => {
  expect(hookOf(containerWith(command), "preStop")).toEqual({ kind, seconds });
});

test("an image without a shell cannot run a sleep command", () => {
  const kinds = ["gcr.io/distroless/static", "gcr.io/distroless/static:debug"].map(
    (image) => hookOf(containerWith(["sleep", "10"], image), "preStop").kind,
  );
  expect(kinds).toEqual(["broken", "sleep"]);
});

test("only a hook that does nothing but sleep is lengthened, in its own form", () => {
  const hooks = [script("sleep 1"), ["sleep", "2s"], script("sleep 1; flush"), ["/flush"]].map((command) =>
    lengthenedHook(containerWith(command), 5),
  );
  expect(hooks.map((hook) => hook?.exec?.command)).toEqual([script("sleep 5"), ["sleep", "5s"], undefined, undefined]);
});
