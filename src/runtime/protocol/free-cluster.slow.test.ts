import type { RaftView } from "@workbook/engine";
import { describe, expect, test } from "vitest";
import { keepInStep } from "../../features/playground/branches.ts";
import { clusterIn, replicasIn } from "../../../test/sessions/session-cluster.ts";
import { ETCD_CLUSTER, EXPERIMENTS, switchesOn, faultSwitchesOf, FREE_CLUSTER } from "./free-cluster.ts";
import { type LocalSession, startLocal } from "../../worker/local.ts";

const FAULT_SWITCHES = faultSwitchesOf(FREE_CLUSTER);
const SWITCHES = Object.values(FAULT_SWITCHES).flat();

function wait(session: LocalSession, seconds: number): void {
  session.setPace(1);
  session.pass(seconds * 1000);
}

function printed(session: LocalSession, line: string): string {
  let output = "";
  const stop = session.listen((text) => (output += text));
  session.command(line);
  wait(session, 5);
  stop();
  return output;
}

function faultsIn(session: LocalSession): readonly string[] {
  const { outages = { stopped: [], network: [] } } = session.state().frame ?? {};
  return SWITCHES.filter(({ isOn }) => isOn(outages)).map(({ name }) => name);
}

describe("the playground's cluster", () => {
  const session = startLocal(FREE_CLUSTER);

  test("serves the starter file through its load balancer", () => {
    session.reset();
    printed(session, "kubectl apply -f .");
    wait(session, 10);
    expect(printed(session, "curl -s 203.0.113.11")).toContain("Welcome to nginx!");
  });

  test("added files that are not saved work, but stay out of frames and moments until they are edited", async () => {
    const textsIn = async (isComplete: boolean) =>
      (await session.moment({ isComplete }))?.inputs.flatMap((input) => (input.kind === "file" ? [input.text] : []));
    session.reset();
    session.addFiles({ "small/a": "saved" }, { isSaved: true });
    session.addFiles({ "large/b": "first", "large/c": "second" }, { isSaved: false });
    expect(printed(session, "cat small/a large/b")).toContain("savedfirst");
    session.write("large/c", "edited");
    const { files = {}, unsavedFiles = {} } = session.state().frame ?? {};
    expect(Object.keys(files)).toEqual(["large/c", "small/a", "web.yaml"]);
    expect(Object.keys(unsavedFiles)).toEqual(["large/b"]);
    expect(await textsIn(false)).toEqual(["saved", "edited"]);
    expect(await textsIn(true)).toEqual(["saved", "first", "second", "edited"]);
    session.reset();
    expect(session.state().frame?.unsavedFiles).toEqual({});
  });

  test("opens with three Pods that serve requests, which can be stopped and started", async () => {
    session.reset();
    wait(session, 5);
    expect(replicasIn(await clusterIn(session)).filter(({ isReady }) => isReady)).toHaveLength(3);
    for (const { on, off } of switchesOn(FREE_CLUSTER, "client users"))
      for (const fault of [on, off]) {
        session.act(fault);
        wait(session, 5);
        expect((await clusterIn(session)).clients).toMatchObject([{ requests: 30, failed: 0 }]);
      }
  });

  test("keeps ten replicas when the next experiment deletes the Pods", async () => {
    session.reset();
    for (const line of [...EXPERIMENTS.scale, ...EXPERIMENTS.heal]) printed(session, line);
    expect(replicasIn(await clusterIn(session))).toHaveLength(10);
  });

  test.each([1, 2])("that version %i stored still opens empty", async (version) => {
    session.reset();
    const stored = startLocal(FREE_CLUSTER, {}, { ...(await session.moment())!, version });
    expect(await clusterIn(stored)).toMatchObject({ workloads: [], clients: [] });
  });

  test.each(SWITCHES)("$name can be broken and repaired", ({ name, on, off }) => {
    session.reset();
    session.act(on);
    wait(session, 35);
    expect(faultsIn(session)).toContain(name);
    session.act(off);
    wait(session, 35);
    expect(faultsIn(session)).toEqual([]);
  });

  test("a cut link stops the traffic between two nodes", () => {
    session.reset();
    const ping = "ssh worker-1 ping -c 1 -W 1 192.168.64.4";
    expect(printed(session, ping)).toContain(" 0% packet loss");
    for (const { on } of FAULT_SWITCHES.links.slice(-1)) session.act(on);
    expect(printed(session, ping)).toContain("100% packet loss");
  });
});

test("the cluster with three etcd members keeps serving after its leader crashes", async () => {
  const session = startLocal(ETCD_CLUSTER);
  const leader = async (): Promise<string | undefined> => {
    const looked = await session.look({ name: "etcd", options: {} });
    const { members } = JSON.parse(looked.kind === "data" ? looked.json : looked.message) as RaftView;
    return members.find(({ role, state }) => role === "leader" && state === "running")?.name;
  };
  expect(session.state().frame?.hasEtcdMembers).toBe(true);
  const first = await leader();
  session.act({ kind: "crash-host", host: first ?? "" });
  wait(session, 10);
  expect(["etcd-1", "etcd-2", "etcd-3"].filter((name) => name !== first)).toContain(await leader());
  printed(session, "kubectl apply -f .");
  wait(session, 10);
  expect(printed(session, "curl -s 203.0.113.11")).toContain("Welcome to nginx!");
  for (const { name, on } of Object.values(faultSwitchesOf(ETCD_CLUSTER)).flat()) {
    session.reset();
    session.act(on);
    wait(session, 5);
    expect(faultsIn(session)).toContain(name);
  }
});

test("a fork keeps its original's time, and a change stays in its branch", async () => {
  const original = startLocal(FREE_CLUSTER);
  printed(original, "kubectl apply -f .");
  const fork = startLocal(FREE_CLUSTER, {}, await original.moment());
  const both = [original, fork];
  keepInStep(original, fork);
  const times = (): readonly unknown[] => both.map((one) => one.state().frame?.now);
  const before = original.state().frame?.now ?? 0;
  fork.command("kubectl scale deployment web --replicas=1");
  expect(times()[0]).toBeGreaterThan(before);
  wait(original, 40);
  expect(times()[1]).toBe(times()[0]);
  const replicas = (await Promise.all(both.map(clusterIn))).map(
    (view) => replicasIn(view).filter(({ name }) => name.startsWith("web-")).length,
  );
  expect(replicas).toEqual([3, 1]);
  original.seek(1000);
  expect(times()).toEqual([1000, 1000]);
  wait(original, 2);
  expect(times()).toEqual([3000, 3000]);
});

test.each([FREE_CLUSTER, ETCD_CLUSTER])("the metrics of %s come from a Pod", (id) => {
  const session = startLocal(id);
  wait(session, 30);
  expect(printed(session, "kubectl top nodes")).toContain("worker-1");
  printed(session, "kubectl scale deployment metrics-server -n kube-system --replicas=0");
  expect(printed(session, "kubectl top nodes")).toContain("Metrics API not available");
});
