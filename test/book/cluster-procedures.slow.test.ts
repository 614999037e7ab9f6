// Each chapter runs in a cluster of its own, but a reader has only one. This follows the chapters' commands in that one.
import { readFileSync } from "node:fs";
import { exec } from "@workbook/engine";
import { expect, test } from "vitest";
import { blocksOf, stepOf } from "../../src/tools/site-data/chapter-blocks.ts";
import { type ChapterState, openChapter, takeStep } from "../../src/features/book/worker/read-along.ts";

/** A chapter's text from the heading `from` up to the heading `to`. */
function sections(chapter: string, from: string, to: string): string {
  const text = readFileSync(new URL(`../../docs/book/${chapter}.mdx`, import.meta.url), "utf8");
  const [start = -1, end = -1] = [from, to].map((id) => text.indexOf(`{/* #${id} */}`));
  expect(0 <= start && start < end, `${chapter} has #${from} before #${to}`).toBe(true);
  return text.slice(start, end);
}

function follow(start: ChapterState, ...texts: readonly string[]): ChapterState {
  return texts.flatMap(blocksOf).reduce((state, block) => {
    const step = stepOf(block);
    if (step === undefined) return state;
    const next = takeStep(state, step);
    if (step.kind === "commands" && !/\bfails\b/.test(block.meta))
      expect(next.printed.filter(({ exitCode }) => exitCode !== 0)).toEqual([]);
    return next;
  }, start);
}

const commands = (...lines: readonly string[]): string => ["```sh", ...lines, "```"].join("\n");
const JOIN = 'ssh worker-2 "$(ssh control-plane kubeadm token create --print-join-command)"';

/** Commands, and what each prints in a cluster that has lost and exposed nothing. */
const PROTECTED: Readonly<Record<string, string>> = {
  "kubectl get secret db -o jsonpath='{.data.password}' | base64 -d": "marmalade",
  "kubectl get configmap prices -o name": "configmap/prices",
  "kubectl create secret generic new > /dev/null; for name in db new; do sh etcd.sh get /registry/secrets/default/$name | grep -ao k8s:enc:; done":
    "k8s:enc:\nk8s:enc:",
  "kubectl get secret audited 2> /dev/null; ssh control-plane grep -c secrets/audited /var/log/kubernetes/audit.log":
    "1",
  "for path in api healthz livez readyz; do curl -sk -o /dev/null -w '%{http_code} ' https://control-plane:6443/$path; done":
    "401 200 200 200",
  "ssh control-plane 'grep -al marmalade /root/*.db /root/*.tar /var/log/kubernetes/audit.log'": "",
  "ssh control-plane 'mkdir copy; tar -xf kubernetes.tar -C copy; grep -rl secretbox copy; ls copy/kubernetes/pki/ca.key'":
    "copy/kubernetes/pki/ca.key",
  "ssh control-plane stat -c %a etcd.db kubernetes.tar": "600\n600",
  "ssh control-plane grep -c profiling=false /etc/kubernetes/manifests/kube-apiserver.yaml": "1",
};

function expectProtected({ world }: ChapterState): void {
  const printed = Object.keys(PROTECTED).map((line) => [line, exec(world, line).terminal.trim()]);
  expect(Object.fromEntries(printed)).toEqual(PROTECTED);
}

test("install, Secrets, audit, backup, upgrade and restore lose and expose nothing", () => {
  const backedUp = follow(
    openChapter("install"),
    sections("install", "prepare-the-machines", "upgrade"),
    // The later chapters have a second worker.
    commands("ssh worker-2 bash < prepare.sh", JOIN),
    sections("secrets", "in-the-manifest", "troubleshooting"),
    sections("audit", "follow-a-change-back", "troubleshooting"),
    commands("ssh worker-2 kubeadm reset --force", "kubectl delete node worker-2", JOIN),
    // A drain refuses Pods that have no controller.
    commands("kubectl delete pod shop client"),
    sections("disaster-recovery", "back-up", "restore"),
  );
  const upgraded = follow(backedUp, sections("install", "upgrade", "repair-a-node"));
  expectProtected(upgraded);
  const restored = follow(upgraded, sections("disaster-recovery", "restore", "troubleshooting"));
  expectProtected(restored);
  expectProtected(follow(restored, commands("ssh control-plane kubeadm upgrade apply v1.36.2 --yes")));
});

test("the settings and their files reach every control plane node", () => {
  const { world } = follow(
    openChapter("install"),
    sections("install", "prepare-the-machines", "reconfigure"),
    commands(
      "ssh worker-2 bash < prepare.sh",
      "key=$(ssh control-plane kubeadm init phase upload-certs --upload-certs | tail -1)",
      `${JOIN} --control-plane --certificate-key $key`,
    ),
    sections("install", "reconfigure", "upgrade"),
    sections("secrets", "in-the-manifest", "through-the-api"),
    sections("secrets", "in-etcd", "short-lived-tokens"),
    sections("audit", "follow-a-change-back", "troubleshooting"),
  );
  const flags = "grep -E 'profiling|encryption|audit|authentication' /etc/kubernetes/manifests/kube-apiserver.yaml";
  const settingsOf = (node: string): string =>
    exec(world, `ssh ${node} "${flags}; cat /etc/encryption/* /etc/kubernetes/config/*"`).terminal;
  expect(settingsOf("control-plane")).toContain("name: summer");
  expect(settingsOf("worker-2")).toBe(settingsOf("control-plane"));
});
