import { boot, exec } from "@workbook/engine";
import { labOf } from "@workbook/labs";
import { expect, test } from "vitest";

const { cluster } = labOf("certificates/x509-detective")!;
const YEAR_MILLIS = 366 * 24 * 3_600_000;

function getNodes(apiserver: object, flags: string): string {
  const world = boot({ ...cluster, certificates: { ageMillis: 0, odd: { apiserver } } }, { seed: 1 });
  const { stdout, stderr } = exec(world, `sleep 25; kubectl get nodes ${flags}`);
  return stdout + stderr;
}

test.each([
  ["", 0, "not 192.168.64.2"],
  ["--tls-server-name=kubernetes", 0, "worker-1"],
  ["--tls-server-name=control-plane", 0, "not control-plane"],
  ["--tls-server-name=kubernetes", YEAR_MILLIS, "has expired"],
])("kubectl %s, against a certificate for another address that is %i ms old", (flags, ageMillis, output) => {
  expect(getNodes({ hosts: ["kubernetes", "192.168.64.99"], ageMillis }, flags)).toContain(output);
});
