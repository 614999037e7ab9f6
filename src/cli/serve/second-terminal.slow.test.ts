// Uses a served cluster as a learner does: in another shell, after the line that `workbook serve` prints.
import { type ChildProcessWithoutNullStreams, execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { createDirectory } from "../../../test/drill/directory.ts";

const BIN = join(import.meta.dirname, "../bin.mjs");
const BYTES = Buffer.concat([Uint8Array.from({ length: 256 }, (_, byte) => byte), Buffer.from("茶 💀")]);
const hasKubectl = spawnSync("kubectl", ["version", "--client"]).status === 0;
let home: string;
let server: ChildProcessWithoutNullStreams;
let suggestion: string;

function typed(line: string): Buffer {
  const script = `workbook() { "$NODE" "$BIN" "$@"; }\n${suggestion}\ntest -f "$KUBECONFIG"\n${line}`;
  const env = { PATH: process.env["PATH"], HOME: home, NODE: process.execPath, BIN };
  return execFileSync("sh", ["-ec", script], { cwd: home, env, stdio: "pipe" });
}

beforeAll(async () => {
  home = createDirectory({ original: BYTES, "Ada's files/empty": "" });
  // The default port may belong to another program.
  const env = { ...process.env, TMPDIR: join(home, "Ada's files") };
  server = spawn(process.execPath, [BIN, "serve", "--port", "0"], { env });
  suggestion = String(await once(server.stdout, "data"));
  typed("workbook kubectl run web --image=nginx; workbook kubectl wait --for=condition=Ready pod/web");
});

afterAll(async () => {
  if (server.kill("SIGINT")) await once(server, "exit");
  rmSync(home, { recursive: true });
});

test.skipIf(!hasKubectl)("the printed line leads the real kubectl to the cluster", () => {
  expect(String(typed("kubectl get pods -o name"))).toBe("pod/web\n");
});

test("a binary file is copied to a Pod and back", () => {
  typed("workbook kubectl cp original web:/tmp/copy; workbook kubectl cp web:/tmp/copy copy");
  expect(readFileSync(join(home, "copy"))).toEqual(BYTES);
});

test.each(["workbook kubectl", ...(hasKubectl ? ["kubectl", "KUBECTL_REMOTE_COMMAND_WEBSOCKETS=false kubectl"] : [])])(
  "binary data passes through `%s exec`",
  (kubectl) => {
    expect(typed(`${kubectl} exec -i web -- cat < original`)).toEqual(BYTES);
  },
);
