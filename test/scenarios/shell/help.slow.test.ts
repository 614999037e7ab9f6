import { advance, boot, exec, freeCluster } from "@workbook/engine";
import { expect, test } from "vitest";
import type { RuntimeState } from "../../../engine/node/state.ts";
import { get, values } from "../../../engine/foundations/kernel/sorted-map.ts";
import { toolNames } from "../../../engine/foundations/posix/files/index.ts";
import pages from "../../../engine/foundations/posix/usage/pages.json" with { type: "json" };
import { runInNodeContext } from "../../../engine/node/os/system/shell.ts";

const IMAGES = ["busybox", "nginx", "ubuntu", "nicolaka/netshoot", "postgres", "redis", "mysql"];
const pods = IMAGES.map((image) => image.replace(/.*\//, ""));
const { world } = exec(
  advance(boot(freeCluster(), { seed: 1 }), { for: 25_000 }),
  `${IMAGES.map((image, at) => `kubectl run ${pods[at]} --image=${image} --overrides='{"spec":{"nodeName":"worker-1"}}' --command -- sleep 1d`).join("\n")}; sleep 90`,
);

const self = "worker-1/containerd";
const runtime = get(world.simulation.residents, self)?.state as RuntimeState;
const { result: onNode } = runInNodeContext(runtime, { now: world.simulation.now, epochMillis: 0, self, from: self }, (context) => ({
  context,
  result: [...Object.keys(context.programs ?? {}), ...(context.disk.layer?.programs ?? [])],
}));
const onLaptop = exec(world, "help | grep '^  '").stdout.trim().split(/\s+/);
const inImages = values(runtime.containers).flatMap(({ image }) => image.layer?.programs ?? []);

/** For these, `--help` is an ordinary argument. */
const WITHOUT_HELP = /^(?:echo|test|true|false|:|\[+|\/opt\/cni\/.*|workbook-.*)$/;
const PROGRAMS = [...new Set([...onLaptop, ...onNode, ...inImages, ...toolNames()])].filter((name) => !WITHOUT_HELP.test(name));
const ABSENT = /not found|not simulated: this program/;
const HOSTS = ["env", "ssh control-plane env", ...pods.map((pod) => `kubectl exec ${pod} --`)];

test.each(HOSTS)("every program has help: %s", (host) => {
  const results = PROGRAMS.map((name) => ({ name, ...exec(world, `${host} ${name} --help`) })).filter(({ stderr }) => !ABSENT.test(stderr));
  const wrong = results.filter(
    ({ name, exitCode, terminal }) => exitCode !== (["ip", "bridge"].includes(name) ? 255 : 0) || !/usage:|commands:|^kubectl/i.test(terminal),
  );
  expect(wrong.map(({ name, terminal }) => `${name}: ${terminal.slice(0, 80)}`)).toEqual([]);
  expect(results.length).toBeGreaterThan(60);
});

/** The options in a usage line's brackets, and the last spelling in each row of the list. */
const OPTION = /(?<=\[)-(?!-?[A-Z]{2})[^\]]*|(?<=^ {2}(?:-\S+ )*)-[^\s,]+(?: VALUE)?$/gm;

test("a node refuses no option that its help lists", () => {
  const host = "ssh worker-1";
  const lines = Object.keys(pages)
    .map((names) => names.split(" ")[0])
    .flatMap((name) => (exec(world, `${host} ${name} --help`).stdout.match(OPTION) ?? []).map((option) => ({ name, option })));
  const refused = lines.filter(({ name, option }) => {
    const { stderr } = exec(world, `timeout 1 ${host} ${name} ${option.replaceAll(/(?<= )[A-Z]+\b/g, "1")} 1`);
    return stderr.includes(`not simulated: ${option.split(" ")[0]}\n`);
  });
  expect(refused.map(({ name, option }) => `${name} ${option}`)).toEqual([]);
  expect(lines.length).toBeGreaterThan(200);
});

test.each([
  ["curl -h", /^Usage: curl [^]*-o, --output VALUE\n[^]* --resolve VALUE\n[^]*simulation's help/],
  ["grep -i a --help", /-v, --invert-match\n(?![^]*--byte-offset)/],
  ["timeout 5 curl --help", /^Usage: curl/],
  ["sudo ls --help", /^Usage: ls/],
  ["nano --help", /^Usage: nano FILE/],
  ["tail --help", /--bytes/],
  ["sudo --help", /^Usage: sudo/],
  ["cd --help; echo $?", /^Usage: cd[^]*\n2\n/],
  ["help export", /^Usage: export/],
  ["openssl x509 -help", /-noout/],
  ["echo --help; test --help; echo $?", /^--help\n0\n$/],
  ["echo --help | grep -e --help | grep -- --help", /^--help\n$/],
  ["bash -c 'echo $1' a --help", /^--help\n$/],
  ["echo help | grep help", /^help\n$/],
])("%s, on the laptop and on a node", (line, expected) => {
  expect(exec(world, line).terminal).toMatch(expected);
  expect(exec(exec(world, "ssh worker-1").world, line).terminal).toMatch(expected);
});

test.each([
  ["crictl help", /inspectp/],
  ["crictl ps -a -h", /^Usage: crictl ps[^]*--label VALUE/],
  ["crictl help logs", /--tail/],
  ["kubeadm token --help", /create/],
  ["kubeadm help token create", /--print-join-command/],
  ["kubeadm certs renew all -h", /--cert-dir/],
  ["systemctl restart kubelet --help", /^Usage: systemctl/],
  ["apt-mark hold --help", /showhold/],
  ["df -h", /^Filesystem/],
])("%s on a node", (line, expected) => {
  expect(exec(world, `ssh worker-1 ${line}`)).toMatchObject({ exitCode: 0, stdout: expect.stringMatching(expected) });
});

test.each([
  ["docker help build", /--tag/],
  ["kubectl exec busybox -- busybox", /^Usage: busybox/],
  ["yq --help", /--inplace/],
  ["docker image --help", /prune/],
  ["kustomize build -h", /--output/],
  ["promtool check rules --help", /rules FILE/],
  ["kubectl exec nginx -- nginx -h", /^Usage: nginx/],
  ["kubectl exec busybox -- sh -c 'wget --help | head -1'", /^Usage: wget/],
  ["kubectl -n kube-system exec kube-apiserver-control-plane -- kube-apiserver -h", /--enable-admission-plugins/],
])("%s", (line, expected) => {
  expect(exec(world, line)).toMatchObject({ exitCode: 0, stdout: expect.stringMatching(expected) });
});

test.each([
  ["ip help", /netns/],
  ["ip r help", /ip route add .*via VALUE/],
  ["ip link set help", /mtu VALUE/],
])("%s fails, as the real one does", (line, expected) => {
  expect(exec(world, `ssh worker-1 ${line}`)).toMatchObject({ exitCode: 255, stderr: expect.stringMatching(expected) });
});
