// Up to release 0.11.0, the control plane's manifests had plain HTTP probes, and no readiness probes.
import { advance, boot, exec, kubeadmCluster, type Topology, withFormerManifests, type World } from "@workbook/engine";
import { labOf, startOf } from "@workbook/labs";
import { expect, test } from "vitest";
import { drawIncident } from "../../labs/kinds/incidents/plan.ts";
import { labHash } from "../../src/cli/pins/lab-hash.ts";
import { dataFiles } from "../../src/lab-files/generated.ts";
import { incidentNamed } from "../templating/incident-named.ts";

const today = kubeadmCluster(2);
const former = withFormerManifests(today);
const FILE = "/etc/kubernetes/manifests/kube-scheduler.yaml";

const schedulerOf = ({ nodes }: Topology) => nodes[0].manifests["kube-scheduler.yaml"];
const started = (topology: Topology) => advance(boot(topology, { seed: 1 }), { for: 25_000 });
const run = (world: World, ...lines: string[]) => lines.reduce((next, line) => exec(next, line).world, world);
const components = (world: World, column: string) =>
  exec(world, `kubectl -n kube-system get pods -l tier=control-plane --no-headers -o custom-columns=:${column}`)
    .stdout.trim()
    .split("\n");
const READY = ".status.containerStatuses[0].ready";

test("the control plane of an earlier recording becomes ready", () => {
  expect(schedulerOf(former)).not.toContain("HTTPS");
  expect(components(started(former), READY)).toEqual(["true", "true", "true", "true"]);
});

test("a manifest that was saved from an editor still gives a ready component", () => {
  const saved = schedulerOf(former).replace("leader-elect=true", "leader-elect=false");
  const world = run(started(today), `ssh control-plane 'cat >${FILE}' <<'EOF'\n${saved}EOF`, "sleep 45");
  expect(components(world, ".spec.containers[0].command").at(-1)).toContain("leader-elect=false");
  expect(components(world, READY).at(-1)).toBe("true");
});

test.each(["/readinessProbe:/,+8d", "/startupProbe:/,$s/HTTPS/HTTP/", "/livenessProbe:/,+3{/host:/d}"])(
  "the edit %s of kubeadm's probes replaces the Pod",
  (edit) => {
    const hashIn = (world: World) =>
      components(world, String.raw`.metadata.annotations.'kubernetes\.io/config\.hash'`).at(-1);
    const before = started(today);
    const after = run(before, `ssh control-plane "sed -i '${edit.replace("$", "\\$")}' ${FILE}"`, "sleep 30");
    expect(hashIn(after)).toMatch(/^\w{32}$/);
    expect(hashIn(after)).not.toBe(hashIn(before));
  },
);

test("kubeadm waits for no restart of a component that differs only in having the former probes", () => {
  const { stdout } = exec(started(former), "ssh control-plane kubeadm upgrade node");
  expect(stdout.match(/are equal, skipping upgrade/g)).toHaveLength(4);
});

test("a pin ignores kubeadm's probes, but not an author's change to them", () => {
  const lab = labOf("certificates/join-a-node");
  const hashWith = (text: string) =>
    labHash({ ...lab, cluster: { nodes: [{ name: "control-plane", manifests: { "kube-scheduler.yaml": text } }] } });
  expect(hashWith(schedulerOf(today))).toBe(hashWith(schedulerOf(former)));
  expect(hashWith(schedulerOf(today).replace("/readyz", "/healthz"))).not.toBe(hashWith(schedulerOf(former)));
});

test.each([{}, { subject: "probes" }])("a new incident has kubeadm's probes: %j", (wanted) => {
  const { lab } = incidentNamed(drawIncident(dataFiles, { seed: 1, level: 1, ...wanted }));
  expect(schedulerOf(lab.cluster)).toBe(schedulerOf(today));
});

test.each([
  ["install/second-control-plane", "ssh control-plane kubeadm token create", "ff62f5.bb92e714318d626d"],
  ["install/upgrade-a-cluster", "ssh control-plane kubeadm token create", "899ed3.a9de310d006afe7f"],
  [
    "components/running-but-unreachable",
    "kubectl -n kube-system get pods -l k8s-app=kube-proxy -o name | xargs",
    "pod/kube-proxy-8qchx pod/kube-proxy-rlq8j",
  ],
])("after the solution of %s, `%s` prints what it did in release 0.11.0", (id, command, output) => {
  const lab = labOf(id);
  expect(exec(run(startOf(lab), ...lab.solution.commands, "sleep 10"), command).stdout.trim()).toBe(output);
});
