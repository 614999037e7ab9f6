// The shell reads the real standard input: it runs in a process of its own.
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test } from "vitest";

const program = fileURLToPath(new URL("../bin.mjs", import.meta.url));

test("commands from a pipe run one after another; one may go over several lines", () => {
  const input = "cat > note <<END\nhello\nEND\nfor word in one two; do\n  echo $word\ndone\ncat note\n";
  expect(execFileSync(process.execPath, [program, "shell"], { input, encoding: "utf8" })).toBe("one\ntwo\nhello\n");
});

test("complaints stand where they were printed", () => {
  const input = "cat nothing || echo gone\n";
  const command = `"${process.execPath}" "${program}" shell 2>&1`;
  expect(execFileSync("sh", ["-c", command], { input, encoding: "utf8" })).toBe(
    "cat: nothing: No such file or directory\ngone\n",
  );
});

test.each([".", "probes/slow-starter"])("--lab has the learner's files in %s of an assignment", (directory) => {
  const home = mkdtempSync(join(tmpdir(), "workbook-shell-"));
  onTestFinished(() => rmSync(home, { recursive: true }));
  mkdirSync(join(home, "probes/slow-starter"), { recursive: true });
  const files = { "workbook.yaml": "lab: probes/slow-starter\n", "app.yaml": "half: [\n", "own.yaml": "mine\n" };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(home, "probes/slow-starter", name), text);
  const options = { cwd: join(home, directory), input: "cat app.yaml own.yaml\n", encoding: "utf8" } as const;
  const { stdout } = spawnSync(process.execPath, [program, "shell", "--lab", "probes/slow-starter"], options);
  expect(stdout).toBe("half: [\nmine\n");
});

test("what runs beside the prompt is heard", () => {
  const input = "(sleep 1; echo late) &\nsleep 2\necho done\n";
  expect(execFileSync(process.execPath, [program, "shell"], { input, encoding: "utf8" })).toMatch(
    /^\[1\] \d+\nlate\ndone\n$/,
  );
});

test("the cluster is one as kubeadm leaves it, with volumes and metrics", () => {
  const input =
    "kubectl get pods -A --no-headers | wc -l\nkubectl get storageclass -o name\nkubectl top nodes | wc -l\n";
  expect(execFileSync(process.execPath, [program, "shell"], { input, encoding: "utf8" })).toBe(
    "11\nstorageclass.storage.k8s.io/standard\n4\n",
  );
});

test.each([
  ["bare", "ssh worker-2 kubeadm version", /kubeadm: command not found/],
  ["v1.35.6", "kubectl get node worker-2", / Ready .* v1.35.6/],
  ["v1.20.0", "", /--cluster: expected bare or a simulated version/],
])("--cluster %s", (name, input, wanted) => {
  const { stdout, stderr } = spawnSync(process.execPath, [program, "shell", "--cluster", name], {
    input,
    encoding: "utf8",
  });
  expect(stdout + stderr).toMatch(wanted);
});

test("exit leaves a node's shell before it leaves this one", () => {
  const input =
    "ssh worker-1\nhostname\ngrep staticPodPath /var/lib/kubelet/config.yaml\nexit\nhostname\nexit\nhostname\n";
  expect(execFileSync(process.execPath, [program, "shell"], { input, encoding: "utf8" })).toBe(
    "worker-1\nstaticPodPath: /etc/kubernetes/manifests\nlaptop\n",
  );
});

test("kubectl has its long texts", () => {
  const input =
    "kubectl explain pod.spec.nodeName | grep -c scheduler\nkubectl create deployment --help | grep -c Examples\n";
  expect(execFileSync(process.execPath, [program, "shell"], { input, encoding: "utf8" })).toBe("1\n1\n");
});

test.each([
  ["the last command's", "true\nkubectl get nothing\n", 1],
  ["the one that it is told", "false\nexit 7\ntrue\n", 7],
  ["that of a command which never ends", "if true; then\n", 2],
])("its exit code is %s", (_, input, status) => {
  expect(spawnSync(process.execPath, [program, "shell"], { input, encoding: "utf8" })).toMatchObject({ status });
});

const hasTerminals = spawnSync("script", ["--version"]).status === 0;

/** Types at a terminal: each text once the one before it was answered by a prompt. Gives what stood on the screen, and the exit code. */
async function typedAt(
  texts: readonly string[],
  environment: NodeJS.ProcessEnv = {},
): Promise<{ readonly screen: string; readonly code: unknown }> {
  const command = `"${process.execPath}" "${program}" shell`;
  const terminal = spawn("script", ["-qfec", command, "/dev/null"], {
    env: { ...process.env, EDITOR: "sed -i 's/replicas: 1/replicas: 3/'", SHELL: "/bin/sh", ...environment },
  });
  const waiting = [...texts];
  let screen = "";
  let seen = 0;
  terminal.stdout.on("data", (chunk: Buffer) => {
    // oxlint-disable-next-line no-control-regex
    screen += chunk.toString().replaceAll(/\x1b\[[0-9;]*[A-Za-z]/g, "");
    const prompts = screen.match(/(?:^|[\r\n])(?:\$|root@\S+#) (?=$|[\r\n])/g)?.length ?? 0;
    if (prompts <= seen) return;
    seen = prompts;
    terminal.stdin.write(waiting.shift() ?? "");
  });
  const code = await new Promise((done) => terminal.on("exit", done));
  return { screen: screen.replaceAll("\r", ""), code };
}

test.skipIf(!hasTerminals)("at a terminal keys do what they do in any shell", { timeout: 60_000 }, async () => {
  const { screen, code } = await typedAt([
    "thrown away\x03",
    "kubectl get namespaces kube-s\t\r",
    "kubectl create deployment web --image=nginx\r",
    "kubectl edit deployment web\r",
    "ssh worker-1\r",
    "\x04",
    "kubectl get deployment web -o jsonpath='{.spec.replicas} wanted'; false\r",
    "\x04",
  ]);
  expect(screen).toContain("thrown away^C\n");
  expect(screen).toMatch(/kube-system +Active/);
  expect(screen).toContain("deployment.apps/web edited");
  expect(screen).toContain("Connection to worker-1 closed.");
  expect(screen).toContain("3 wanted");
  expect(code).toBe(1);
});

test.skipIf(!hasTerminals)("without EDITOR, a learner who asks for nano gets nano", async () => {
  const directory = mkdtempSync(join(tmpdir(), "workbook-shell-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  for (const name of ["nano", "vi"])
    writeFileSync(join(directory, name), `#!/bin/sh\necho opened ${name}\n`, { mode: 0o755 });
  const lines = [
    "nano notes",
    "vi nano",
    "ssh worker-1 'sudo nano /etc/hosts'",
    "KUBE_EDITOR='nano' kubectl edit namespace default",
    "kubectl edit namespace default",
    "export EDITOR=nano",
    "kubectl edit namespace default",
    "vi notes",
    "exit",
  ];
  const { screen } = await typedAt(
    lines.map((line) => `${line}\r`),
    { EDITOR: "", KUBE_EDITOR: "", PATH: `${directory}:${process.env["PATH"]}` },
  );
  expect(screen.match(/(?<=opened )\w+/g)).toEqual(["nano", "vi", "nano", "nano", "vi", "nano", "vi"]);
});

test("--files copies a directory into the home, and never writes back", () => {
  const directory = mkdtempSync(join(tmpdir(), "workbook-shell-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  mkdirSync(join(directory, ".git"));
  writeFileSync(join(directory, "ns.yaml"), "\ufeffapiVersion: v1\r\nkind: Namespace\r\nmetadata: { name: shop }\r\n");
  const options = { input: "kubectl apply -f .\nrm ns.yaml\ntouch new\n", encoding: "utf8" } as const;
  const { stdout, stderr } = spawnSync(process.execPath, [program, "shell", "--files", directory], options);
  expect(stdout).toBe("namespace/shop created\n");
  expect(stderr).toContain(".git was skipped");
  expect(readdirSync(directory).toSorted()).toEqual([".git", "ns.yaml"]);
});
