// Compares the API server's access flags, curl and openssl s_client with test/parity/data/access.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { goQuote } from "../../../engine/api/go/quote.ts";
import { boot, exec, kubeadmCluster, type World } from "../../../engine/index.ts";
import { readAccess } from "../../../engine/node/component-startup/access-flags.ts";
import { parseFlags } from "../../../engine/node/component-startup/component-flags.ts";
import { validateFlags } from "../../../engine/node/component-startup/flag-values.ts";
import { withFiles } from "../../../engine/node/kubeadm/place-files.ts";
import { nodeDisk } from "../../../engine/node/os/files/node-disk.ts";
import { type AccessCase, parseCases, PKI } from "./recording.ts";

const casesIn = (name: string): readonly AccessCase[] =>
  parseCases(readFileSync(`${import.meta.dirname}/../data/access/${name}.txt`, "utf8"));

const REQUIRED = [
  "etcd-servers",
  "service-account-issuer",
  "service-account-signing-key-file",
  "service-account-key-file",
];

test.each(casesIn("start"))("the server refuses to start: $error", ({ flags, files, error }) => {
  const texts = Object.fromEntries([["ca.crt", ""], ...files].map(([name, text]) => [`${PKI}/${name}`, text]));
  const disk = nodeDisk(withFiles(null, texts, 0));
  const args = [...REQUIRED.map((name) => `--${name}=${PKI}/ca.crt`), ...flags];
  const problem = validateFlags("kube-apiserver", args, disk) ?? readAccess(parseFlags(args), disk);
  expect(typeof problem === "string" ? [problem, `"command failed" err=${goQuote(problem)}`] : []).toContain(error);
});

const MANIFEST = "/etc/kubernetes/manifests/kube-apiserver.yaml";

function onNode(world: World, script: string): ReturnType<typeof exec> {
  const line = `cd ${PKI}; export KUBECONFIG=../super-admin.conf; ${script}`;
  return exec(world, `ssh control-plane '${line.replaceAll("'", "'\\''")}'`);
}

function withFlags(world: World, { flags, files }: AccessCase): World {
  const lines = [
    `cp -n ${MANIFEST} /root/original.yaml; cp /root/original.yaml ${MANIFEST}`,
    ...files.map(([name, text]) => `cat > ${name} <<'END'\n${text}END`),
    ...flags.map(
      (flag) => `sed -i '/- ${flag.split("=")[0]}=/d; s|^\\( *- \\)kube-apiserver$|&\\n\\1${flag}|' ${MANIFEST}`,
    ),
  ];
  return exec(onNode(world, lines.join("\n")).world, "sleep 50").world;
}

/** The key exchange depends on the recording machine's openssl.cnf. s_client's header names what else it leaves out. */
const LEFT_OUT =
  /^(?:Server Temp Key|SSL handshake has read| {4}(?:Session-ID|Master-Key|PSK|SRP|Start Time|Timeout|Extended)).*\n/gm;

const comparable = (text: string): string =>
  text
    .replaceAll("\r", "")
    .replace(/[^\n]$/, "$&\n")
    .replaceAll(LEFT_OUT, "");

test.each(["requests", "tls"])("%s", (name) => {
  let { world } = exec(boot(kubeadmCluster(2), { seed: 1 }), "sleep 20");
  for (const [index, one] of casesIn(name).entries()) {
    if (index > 0) world = withFlags(world, one);
    for (const { command, output } of one.steps) {
      const result = onNode(world, command);
      ({ world } = result);
      expect.soft(comparable(result.terminal), command).toBe(comparable(output));
    }
  }
});
