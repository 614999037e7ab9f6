// Each option of a tool either has its effect or is reported as not simulated.
import { expect, test } from "vitest";
import { boot, cluster, exec, kubeadmCluster } from "../../index.ts";
import { fresh, commandOutput } from "./on-nodes.ts";

const onNode = (...lines: readonly string[]): string => `ssh worker-1 '${lines.join("; ")}'`;
const linked = exec(
  fresh,
  onNode(
    "ip link add lan type bridge; ip link set lan up; ip addr add 10.7.0.1/24 dev lan",
    ...["a", "b", "c"].map(
      (name) =>
        `ip netns add ${name}; ip link add to-${name} type veth peer name eth0 netns ${name}; ip link set to-${name} master lan up; ip -n ${name} link set eth0 up`,
    ),
  ),
).world;
const run = (...lines: readonly string[]): string => commandOutput(linked, onNode(...lines));

test("dnsmasq leases from every range, and a client keeps its lease in the second", () => {
  const ask = (name: string): string => `ip netns exec ${name} dhcpcd -1 eth0`;
  const server = "dnsmasq -p0 -F 10.7.0.10,10.7.0.10,1h -F 10.7.0.20,10.7.0.20,2h";
  expect(run(server, ...["a", "b", "b", "c"].map(ask)).match(/leased \S+ for \d+/g)).toEqual([
    "leased 10.7.0.10 for 3600",
    "leased 10.7.0.20 for 7200",
    "leased 10.7.0.20 for 7200",
  ]);
});

test.each([
  ["/etc/dnsmasq.conf", "dnsmasq", "", /leased 10.7.0.10 for 7200/],
  ["pool.conf", "dnsmasq --conf-file=pool.conf", "", /leased 10.7.0.10 for 7200/],
  ["/etc/dnsmasq.conf", "dnsmasq -p0 -F 10.7.0.9,10.7.0.9", "enable-tftp", /simulated: enable-tftp in \/etc\/dnsmasq/],
  ["pool.conf", "dnsmasq -C other.conf", "", /cannot read other.conf: No such file/],
])("dnsmasq reads its configuration file: %s, %s", (path, server, extra, expected) => {
  const text = `# DHCP only\\nport=0\\ndhcp-range = 10.7.0.10, 10.7.0.10, 2h # one host\\n${extra}`;
  expect(run(`printf "${text}" > ${path}`, `${server} && ip netns exec a dhcpcd -1 eth0`)).toMatch(expected);
});

test("date -r prints the time of a file's last change", () => {
  const later = exec(fresh, `${onNode("touch f; date +%s > then")}; sleep 5`).world;
  expect(commandOutput(later, onNode("echo $(( $(date -r f +%s) - $(cat then) ))", "date -r g"))).toMatch(
    /^0\n[^]*date: g: No such file or directory/,
  );
});

test.each([
  ["ping -w 3 10.7.0.2", /3 packets transmitted, 3 received[^]*status 0/],
  ["ping -c 5 -w 2 10.7.0.2", /2 packets transmitted, 2 received[^]*status 1/],
  ["ping -c 2 -w 500 10.7.0.2", /2 packets transmitted, 2 received[^]*status 0/],
  ["ping -c 1 -w 2 10.7.0.99", /2 packets transmitted, 0 received, 100%[^]*status 1/],
  ["ping -c 1 -w soon 10.7.0.2", /not simulated: -w soon/],
  ["arping -c 5 -w 2 -I lan 10.7.0.2", /not simulated: a deadline/],
  ["traceroute -n -q 1 -m 1 -w 1 10.7.0.99", / 1 {2}\*\n/],
  ["traceroute -n -q 1 -m 1 -w 5 10.7.0.99", /!H/],
  ["traceroute -w 1,2,3 10.7.0.2", /not simulated: -w 1,2,3/],
  ["ip addr add 10.8.1.1/255.255.252.0 dev lan; ip addr show lan", /inet 10\.8\.1\.1\/22 /],
  ["ip addr add 10.8.1.1/255.0.255.0 dev lan", /any valid prefix is expected/],
  ["ip -n a link add in type veth peer name out netns 1; ip link show out", /: out@/],
  ["ip -n a link add spare netns 1 type dummy; ip link show spare", /: spare: /],
  ["ip link add in type veth peer name out netns 4242", /not simulated: netns with a PID other than 1/],
  ["ip link set to-a netns 4242", /not simulated: netns with a PID other than 1/],
  ["ip link add tunnel netns a type vxlan id 1", /not simulated: netns/],
])("%s", (line, expected) => {
  expect(run("ip -n a addr add 10.7.0.2/24 dev eth0", line, "echo status $?")).toMatch(expected);
});

test("etcdutl says that it cannot skip the hash check of a changed snapshot", () => {
  const world = exec(boot({ ...cluster(1), etcd: { members: 1 } }, { seed: 1 }), "etcdctl snapshot save s.db").world;
  const restore = (file: string): string => `etcdutl snapshot restore ${file} --data-dir new --skip-hash-check`;
  expect(commandOutput(world, restore("s.db"))).toContain("restored snapshot");
  expect(commandOutput(world, `head -n 1 s.db > cut.db; ${restore("cut.db")}`)).toContain(
    "not simulated: --skip-hash-check",
  );
});

test("kubeadm certs renew refuses --config", () => {
  const line = "ssh control-plane kubeadm certs renew apiserver --config kubeadm.yaml";
  expect(commandOutput(boot(kubeadmCluster(1), { seed: 1 }), line)).toContain(
    "not simulated: kubeadm certs renew apiserver --config",
  );
});
