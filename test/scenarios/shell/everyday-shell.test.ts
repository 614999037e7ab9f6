// Everyday commands that need a cluster, and so cannot be recorded in test/parity/shell.
import { boot, exec, workers, type World } from "@workbook/engine";
import { expect, test } from "vitest";

const after = (start: World, lines: readonly string[]): World => lines.reduce((before, line) => exec(before, line).world, start);

const world = after(boot(workers(1), { seed: 1 }), [
  "kubectl run web --image=nginx",
  "kubectl run slow --image=hashicorp/http-echo:1.0 --env=LATENCY_MS=2000 -- -text=slow",
  `kubectl expose pod slow --port=5678 --type=NodePort`,
  "kubectl wait --for=condition=Ready pod/web pod/slow; sleep 5",
  "port=$(kubectl get service slow -o jsonpath='{.spec.ports[0].nodePort}')",
]);

// cspell:ignore namelookup
const TIMES = "-s -o /dev/null -w '%{http_code} %{time_namelookup} %{time_connect} %{time_total}'";

test.each([
  ["kubectl exec web -- curl localhost", /^200 0\.000000 0\.001000 0\.0\d\d000$/],
  ["kubectl exec web -- curl slow:5678", /^200 0\.0\d+ 0\.0\d+ 2\.0\d+$/],
  ["kubectl exec web -- curl --connect-timeout 1 slow:5678", /^200 .* 2\.0\d+$/],
  ["kubectl exec web -- curl -m 1 slow:5678", /^000 .* 1\.000000$/],
  ["kubectl exec web -- curl localhost:81", /^000 0\.000000 0\.000000 0\.0\d+$/],
  ["curl worker-1:$port", /^200 .* 2\.0\d+$/],
  ["curl -m 1 worker-1:$port", /^000 .* 1\.000000$/],
])("the times of %s", (line, expected) => {
  expect(exec(world, `${line} ${TIMES}`).stdout).toMatch(expected);
});

test("a name server that does not respond shows in the lookup time", () => {
  const line = `sed '1i nameserver 10.96.9.9' /etc/resolv.conf > /tmp/r; cat /tmp/r > /etc/resolv.conf`;
  const { stdout } = exec(world, `kubectl exec web -- sh -c "${line}; curl slow:5678 ${TIMES}"`);
  expect(stdout).toMatch(/^200 10\.\d+ 10\.\d+ 12\.\d+$/);
});

test("wget gives up on a slow server", () => {
  expect(exec(world, "wget -qO- -T 1 worker-1:$port")).toMatchObject({ stdout: "", stderr: "wget: download timed out\n" });
});

test.each(["ssh worker-1", "kubectl exec -it web -- sh"])("after %s, a here-document's text never runs", (login) => {
  const typed = after(world, [login, "cd /tmp && cat > s <<EOF\ntrue && cd /etc\nEOF"]);
  expect(exec(typed, "pwd; cat s")).toMatchObject({ stdout: "/tmp\ntrue && cd /etc\n", stderr: "" });
});

test("ssh and scp add no line end", () => {
  const line = "printf abc > f; ssh worker-1 wc -c < f; scp f worker-1:/tmp/f > /dev/null; ssh worker-1 cat /tmp/f";
  expect(exec(world, line).stdout).toBe("3\nabc");
});

test.each([
  "echo a | sed ':a;ba'",
  "echo a | sed ':a;H;G;ba'",
  String.raw`echo 1 | sed 's/\d/x/'`,
  String.raw`echo 1 | grep -E '\d'`,
  String.raw`re='\d'; [[ 1 =~ $re ]]`,
])("%s is refused", (line) => {
  expect(exec(world, line).stderr).toContain("not simulated");
});

test.each([
  ["curl -s worker-1:$port", "2"],
  ["curl -s -m 1 worker-1:$port", "1"],
  ["wget -qO- worker-1:$port", "2"],
  ["kubectl exec web -- curl -s slow:5678", "2"],
  ["ssh worker-1 curl -s worker-1:$port", "2"],
])("time %s includes the wait for a slow server", (line, seconds) => {
  expect(/real\t0m(\d+)\./.exec(exec(world, `time ${line}`).stderr)?.[1]).toBe(seconds);
});

test("CoreDNS listens on its metrics port, and says that the metrics are not simulated", () => {
  const start = after(boot({ ...workers(1), addOns: ["kubeadm"] }, { seed: 1 }), ["sleep 20"]);
  expect(exec(start, "ssh worker-1 curl -s 10.96.0.10:9153/metrics").stdout).toContain("not simulated: the metrics");
});
