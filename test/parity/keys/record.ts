// Runs sessions on real software, and writes what it prints back into their files. See session.ts for the format.
//   node test/parity/keys/record.ts test/parity/data/keys/NAME.txt…
// Needs root, and on the PATH the programs of control-plane.sh, kubectl, helm, kube-proxy, etcdctl, jq, openssl, iptables, nft, conntrack, tcpdump, ping and socat.
// The sessions with real nodes also need cgroup v1, kubelet, containerd, runc, the CNI plugins in /usr/lib/cni, coredns, dig, busybox, nginx and haproxy.
import { readFileSync, writeFileSync } from "node:fs";
import { runInSandbox } from "./sandbox.ts";
import { parseSession, printSession } from "./session.ts";

for (const file of process.argv.slice(2)) {
  const { head, steps } = parseSession(readFileSync(file, "utf8"));
  const outputs = await runInSandbox(steps.map(({ command }) => command));
  writeFileSync(
    file,
    printSession({ head, steps: steps.map((step, index) => ({ ...step, output: outputs[index] ?? "" })) }),
  );
  console.log(`${file}: ${steps.length} commands`);
}
