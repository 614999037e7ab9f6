import { advance, boot, exec, freeCluster } from "@workbook/engine";
import { expect, test } from "vitest";

const laptop = advance(boot(freeCluster(), { seed: 1 }), { for: 25_000 });
const node = exec(exec(laptop, "ssh control-plane").world, "cd /etc/kubernetes/pki/etcd").world;
const PAIR = "--cert=server.crt --key=server.key";
const UNKNOWN_CA = /handshake failed.*certificate signed by unknown authority.*\nError: context deadline exceeded/;

test.each([
  ["--endpoints=https://127.0.0.1:2379", UNKNOWN_CA],
  [PAIR, UNKNOWN_CA],
  [`--cacert=../ca.crt ${PAIR}`, UNKNOWN_CA],
  ["", /error reading server preface: EOF/],
  [`--endpoints=http://127.0.0.1:2379 --cacert=ca.crt ${PAIR}`, /error reading server preface: EOF/],
  ["--cacert=ca.crt", /tls: certificate required/],
  ["--cacert=ca.crt --cert=../apiserver.crt --key=../apiserver.key", /tls: unknown certificate authority/],
  ["--cacert=ca.crt --cert=server.crt", /^Error: KeyFile and CertFile must both be present\[key: , cert: server.crt]/],
  ["--cacert=ca.crt --cert=server.key --key=server.crt", /PEM inputs may have been switched/],
  ["--cacert=ca.crt --cert=server.crt --key=server.crt", /found a certificate rather than a key/],
  [`--cacert=none ${PAIR}`, /^Error: open none: no such file/],
  ["--endpoints=https://127.0.0.1:2399", /connection refused/],
  [`--insecure-skip-tls-verify ${PAIR}`, /started/],
])("etcdctl %s", (flags, expected) => {
  expect(exec(node, `etcdctl ${flags} member list`).terminal).toMatch(expected);
});

test.each([
  "kubectl -n kube-system exec etcd-control-plane -- etcdctl --endpoints=https://127.0.0.1:2379 get a",
  "unset ETCDCTL_CACERT; etcdctl get a",
])("%s does not trust etcd either", (line) => {
  expect(exec(laptop, line).terminal).toMatch(UNKNOWN_CA);
});

test("a stopped etcd refuses the connection before any handshake", () => {
  const stopped = advance(exec(node, "mv ../../manifests/etcd.yaml /tmp").world, { for: 60_000 });
  expect(exec(stopped, "etcdctl --endpoints=https://127.0.0.1:2379 get a").terminal).toContain("connection refused");
});

test.each([
  ["etcdctl snapshot restore a.db --data-dir=b", 1, /unknown flag: --data-dir[^]*etcdutl snapshot restore/],
  ["etcdctl --data-dir b snapshot restore a.db", 1, /unknown flag: --data-dir[^]*etcdutl snapshot restore/],
  ["etcdctl snapshot restore a.db", 0, /COMMANDS:\n\tsave.*\n\n[^]*etcdutl snapshot restore/],
  ["etcdctl -w table snapshot status a.db", 0, /COMMANDS:[^]*etcdutl snapshot status/],
  ["etcdctl defrag --data-dir=b", 1, /unknown flag: --data-dir[^]*etcdutl defrag/],
  ["etcdutl snapshot save a.db", 0, /etcdctl snapshot save/],
])("%s names the tool that has the command", (line, exitCode, expected) => {
  expect(exec(node, line)).toMatchObject({ exitCode, terminal: expect.stringMatching(expected) });
});
