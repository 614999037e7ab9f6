import { advance, exec, inject, majorityOf } from "@workbook/engine";
import type { Experiments } from "../../model/experiment.ts";
import type { Values } from "../../model/phrase.ts";
import { printedBy, SECOND } from "../../authoring/small-world.ts";
import { leaderOf, withMembers, writeConfigMap } from "./members.ts";

/** Experiments that verify this chapter's quiz answers and misconceptions. */

function writeWithFourMembers(): string {
  return writeConfigMap(withMembers(4), "first").isWritten ? "it-runs" : "refused";
}

/** Milliseconds from the command to its answer. */
function writeMillis(members: number): number {
  const before = withMembers(members);
  return writeConfigMap(before, "timed").world.simulation.now - before.simulation.now;
}

function moreMembers(): string {
  return writeMillis(5) < writeMillis(1) ? "faster" : "not-faster";
}

function quorumOf({ members = 7 }: Values): number {
  return majorityOf(Number(members));
}

/** Replaces an object with a copy whose resourceVersion is out of date. */
function staleWrite(): string {
  const world = writeConfigMap(withMembers(1), "mine").world;
  const saved = exec(world, "kubectl get configmap mine -o yaml > kept.yaml").world;
  const modified = exec(saved, "kubectl label configmap mine a=b").world;
  return exec(modified, "kubectl replace -f kept.yaml").exitCode === 0 ? "overwrites" : "conflict";
}

/** Whether a write is taken half a second after the leader has died. */
function rightAfterTheCrash(): string {
  const before = withMembers(3);
  const crashed = inject(before, { kind: "kill", process: `${leaderOf(before)}/etcd` });
  const begun = crashed.simulation.now;
  const { world, isWritten } = writeConfigMap(advance(crashed, { for: SECOND / 2 }), "soon");
  return isWritten && world.simulation.now - begun < SECOND ? "at-once" : "after-an-election";
}

function oldLeader(): string {
  const before = withMembers(3);
  const leader = leaderOf(before);
  const elected = advance(inject(before, { kind: "kill", process: `${leader}/etcd` }), { for: 10 * SECOND });
  const back = advance(inject(elected, { kind: "restart", process: `${leader}/etcd` }), { for: 10 * SECOND });
  return leaderOf(back) === leader ? "leads-again" : "follows";
}

/** Whether every key in etcd is under the API server's prefix, /registry/. */
function keysInEtcd(): string {
  const keys = printedBy(withMembers(1), "etcdctl get / --prefix --keys-only")
    .split("\n")
    .filter((key) => key !== "");
  return keys.every((key) => key.startsWith("/registry/")) ? "api-objects" : "also-others";
}

function v2Api(): string {
  const { stdout, stderr } = exec(withMembers(1), "ETCDCTL_API=2 etcdctl ls /");
  return `${stdout}${stderr}`.includes("unknown command") ? "refused" : "lists";
}

export const experiments: Experiments = {
  "etcd-four-run": writeWithFourMembers,
  "etcd-more-members": moreMembers,
  "etcd-quorum": quorumOf,
  "etcd-stale-write": staleWrite,
  "etcd-after-the-crash": rightAfterTheCrash,
  "etcd-old-leader": oldLeader,
  "etcd-keys": keysInEtcd,
  "etcd-version-two": v2Api,
};
