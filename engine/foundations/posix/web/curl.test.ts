import { expect, test } from "vitest";
import { curl } from "./curl.ts";

// What a server received from curl 7.88.1.
test.each([
  ["-d a=1", 301, ["GET", undefined, undefined]],
  ["-d a=1", 302, ["GET", undefined, undefined]],
  ["-d a=1", 303, ["GET", undefined, undefined]],
  ["-d a=1", 307, ["POST", "a=1", "application/x-www-form-urlencoded"]],
  ["-d a=1", 308, ["POST", "a=1", "application/x-www-form-urlencoded"]],
  ["-X POST -d a=1", 301, ["POST", undefined, undefined]],
  ["-X DELETE", 303, ["DELETE", undefined, undefined]],
  ["--json {}", 302, ["GET", undefined, "application/json"]],
])("the request of curl -L %s after the status %d", (options, status, expected) => {
  const running = curl({ words: `curl -L ${options} web`.split(" "), stdin: "", hasTerminal: false });
  running.next();
  const answer = { kind: "http", status, latencyMillis: 0, location: "/new" } as const;
  const step = running.next({ kind: "got", ip: "192.0.2.1", answer });
  if (step.done === true || step.value.kind !== "fetch") throw new Error("curl did not follow the redirect");
  const { method = "GET", body, headers } = step.value.options;
  expect([method, body, headers["content-type"]]).toEqual(expected);
});
