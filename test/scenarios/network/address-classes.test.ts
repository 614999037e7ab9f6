// The expected results are those of Linux 6.18, with net-tools 2.10 and BusyBox 1.35.
import { boot, exec, workers } from "@workbook/engine";
import { expect, test } from "vitest";

const start = exec(boot(workers(1), { seed: 1 }), "ssh worker-1 'ip link add eth1 type dummy; ifconfig eth1 10.0.0.7'").world;

test.each([
  ["126.0.0.7", "126.0.0.7/8", ""],
  ["128.0.0.7", "128.0.0.7/16", ""],
  ["223.0.0.7", "223.0.0.7/24", ""],
  ["224.0.0.7", "10.0.0.7/8", "SIOCSIFADDR: Invalid argument\n"],
  ["240.0.0.7", "240.0.0.7/32", ""],
  ["255.255.255.255", "255.255.255.255/0", ""],
])("ifconfig with %s and no mask leaves %s", (address, result, error) => {
  const { world, stderr, exitCode } = exec(start, `ssh worker-1 ifconfig eth1 ${address}`);
  expect([stderr, exitCode]).toEqual([error, error === "" ? 0 : 1]);
  expect(exec(world, "ssh worker-1 ip -br addr show eth1").stdout).toContain(result);
});

test.each([
  ["0.0.0.0", ["127.0.0.1", "10.244.0.2"], ""],
  ["127.0.0.1", ["127.0.0.1"], ""],
  ["10.244.0.2", ["10.244.0.2"], ""],
  ["10.244.0.255", [], ""],
  ["224.0.0.1", [], ""],
  ["10.244.0.3", [], "httpd: bind: Cannot assign requested address\n"],
  ["localhost", [], "httpd: bad address 'localhost:8080'\n"],
  ["", [], "httpd: bad address ':8080'\n"],
])("httpd on %s accepts connections to %j", (address, reached, log) => {
  const { world } = exec(start, `kubectl run web --image=busybox:1.37 -- httpd -f -p ${address}:8080; sleep 8`);
  const connects = (ip: string) => exec(world, `kubectl exec web -- nc -z ${ip} 8080`).exitCode === 0;
  expect(["127.0.0.1", "10.244.0.2"].filter(connects)).toEqual(reached);
  expect(exec(world, "kubectl logs web").stdout).toBe(log);
  expect(exec(world, "kubectl exec web -- netstat -ltn").stdout.includes(`${address}:8080`)).toBe(log === "");
});
