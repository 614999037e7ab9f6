import { labOf, words, wordsWith } from "@workbook/labs";
import { expect, onTestFinished, test } from "vitest";
import { casesOf } from "../../labs/verify/cases.ts";
import { findLab, provideLab } from "../../src/runtime/simulation/labs/labs.ts";
import { listCoreLabs } from "../labs/core-labs.ts";
import { inlineLab } from "../labs/inline-lab.ts";
import { openLiveLab } from "../labs/live-lab.ts";

async function open(id: string, texts = words) {
  const live = openLiveLab(findLab(id), undefined, texts);
  onTestFinished(live.close);
  await live.finish();
  const read = async () => {
    await live.finish();
    const { tone, praise, lead, text, next } = live.reaction({ hasQuestionMark: true });
    return [`${tone}:`, praise && `✓ ${praise}`, lead, text, next].filter(Boolean).join(" ");
  };
  const run = (line: string) => {
    live.type(line);
    return read();
  };
  return { ...live, read, run };
}

test("a finale tells what a harmful command has done, without a reproach", async () => {
  const { run, reaction } = await open("etcd/patch-night");
  await run("ssh etcd-2 systemctl stop etcd");
  expect(reaction()).toMatchObject({ tone: "wait", lead: undefined, text: expect.stringMatching(/\w/) });
});

test("a finale does not call a loss fine once its repair is the task", async () => {
  const live = await open("termination/zero-downtime");
  const solution = live.card.reference!.files["web.yaml"]!;
  live.sync.write("web.yaml", solution.replace(/(terminationGracePeriodSeconds:) \d+/, "$1 5"));
  live.loop.apply();
  expect(await live.read()).toMatch(/^(?!.*fine for now).*SIGKILL/);
});

test("damage completes no step", async () => {
  const line = "ssh control-plane kubeadm init";
  const live = await open("install/build-a-cluster");
  expect(await live.run(line)).toMatch(/^bad: That caused a new problem.*Undo that command/);
  expect(live.position().current?.id).toBe("control-plane");
  expect(await live.run("kubectl create configmap note")).toMatch(/^bad: An earlier change/);
  expect(live.loop.state().commandToUndo).toBe(line);
});

test("a step that damage has met stays open after later commands, and before the first grade", async () => {
  const line = "ssh worker-1 iptables -t nat -A PREROUTING -p tcp --dport 8080 -j DNAT --to-destination 10.244.1.2:80";
  const live = await open("pod-to-service/service-by-hand");
  await live.run(line);
  await live.run("kubectl create configmap note");
  expect.soft(live.position().current?.id).toBe("pods");

  const hasty = openLiveLab(labOf("pod-to-service/service-by-hand")!);
  onTestFinished(hasty.close);
  hasty.type(line);
  await hasty.finish();
  expect(hasty.position().current?.id).toBe("pods");
});

test("a webhook that fails open completes no step, nor does a refused file after it", async () => {
  const live = await open("api-server/webhook-trap");
  const harmful = live.sync.files()["guard.yaml"]!.replace("failurePolicy: Fail", "failurePolicy: Ignore");
  for (const text of [harmful, "["]) {
    live.sync.write("guard.yaml", text);
    live.loop.apply();
    expect(await live.read()).toMatch(/^bad:/);
    expect.soft(live.position().steps.filter(({ isDone }) => isDone)).toEqual([]);
  }
});

test("a wrong command is no closer for meeting a part of a later step", async () => {
  const { run } = await open("helm/rescue-a-release");
  expect(await run("helm rollback site 1")).toMatch(/^plain: Still to solve/);
});

test("a later step is no success if the same command gets the present one wrong", async () => {
  const { run } = await open("ip-classes/split-a-block");
  const line = labOf("ip-classes/split-a-block")!.solution.commands.join("; ").replaceAll("/27", "/28");
  expect(await run(line)).toMatch(/^plain: ✓ .* Still to solve/);
});

test("damage is new if its check was only blocked before", async () => {
  const { run } = await open("controllers-tour/terminating-forever");
  const line = `kubectl patch bucket photos -n shop --type=merge -p '{"metadata":{"finalizers":null}}'`;
  expect(await run(line)).toMatch(/^bad: That caused a new problem/);
});

test("locking a user out is no damage, but keeps their step open", async () => {
  const { run, position } = await open("secrets/three-ways-in");
  await run("kubectl delete rolebinding discovery -n shop");
  expect(await run("kubectl delete role support -n shop")).toMatch(/^plain: [^✓]*`dana` can no longer/);
  expect(position().current?.id).toBe("exec");
  await run("kubectl create role support -n shop --verb=get,list --resource=pods,pods/log");
  expect(position().current?.id).toBe("workloads, work");
});

test("what is taken apart on the way is told without praise, and putting it back is no setback", async () => {
  const { run } = await open("compromised-pod/one-configmap");
  expect
    .soft(await run("kubectl delete rolebinding nightly"))
    .toBe("plain: That is fine for now. `backup` can no longer list Secrets.");
  expect
    .soft(await run("kubectl apply -f egress.yaml"))
    .toBe("plain: That is fine for now. `banner` can no longer fetch its ConfigMap.");
  await run("kubectl create rolebinding nightly --role=secret-reader --serviceaccount=default:backup");
  const allow = (rule: string) => run(`(cat egress.yaml; echo '    - ${rule}') | kubectl apply -f -`);
  expect.soft(await allow("ports: [{ port: 6443 }]")).toMatch(/^plain: ✓ .*fetch.* Closer. `banner` can still connect/);
});

test("a goal that held before the damage is still lost with its repair", async () => {
  const { run } = await open("compromised-pod/one-configmap");
  await run(labOf("compromised-pod/one-configmap")!.solution.commands.at(-1)!);
  await run("kubectl delete rolebinding banner");
  const restore = "kubectl create rolebinding banner --role=banner --serviceaccount=default:banner";
  expect(await run(`${restore}; kubectl delete networkpolicy banner`)).toContain("Something that worked now fails.");
});

test("the reset that a reply advises is no setback", async () => {
  const { run } = await open("install/build-a-cluster");
  expect(await run("ssh control-plane kubeadm init")).toContain("`kubeadm reset`");
  await run(labOf("install/build-a-cluster")!.solution.commands[1]!);
  expect(await run("ssh control-plane kubeadm reset -f")).toMatch(/^plain: That is fine for now/);
});

test("a claim that waits for its Pod is neither progress nor damage", async () => {
  const { run } = await open("stateful/start-one-empty");
  await run("kubectl scale statefulset ledger --replicas=3; sleep 40; kubectl exec ledger-2 -- rm /data/entries");
  expect(await run("kubectl delete pvc data-ledger-2 --wait=false")).toMatch(/^plain: That is fine.*`Terminating`/);
});

test("a wrong gateway is named", async () => {
  const { run } = await open("ip-classes/wrong-mask");
  expect(await run("ssh worker-1 ip -n pc-2 route add default via 172.20.6.1")).toContain("default route of `pc-2`");
});

test("a reply says what has changed, and what remains", async () => {
  const { run } = await open("ip-classes/wrong-mask");
  const give = (prefix: number) =>
    `ssh worker-1 'ip -n pc-3 addr flush dev eth0; ip -n pc-3 addr add 172.20.5.40/${prefix} dev eth0'`;
  expect(await run(give(24))).toMatch(/^plain: Still to solve/);
  expect(await run(`${give(22)}; ssh worker-1 ip -n pc-3 route add default via 172.20.4.1`)).toBe(
    "plain: ✓ `pc-3` now reaches the server. Closer. `pc-2` still cannot reach the server.",
  );
  expect(await run(give(24))).toBe("wait: That is a step back. `pc-3` no longer reaches the server.");
});

test("a wrong MTU is no progress, but the right one on the second node is", async () => {
  const { run } = await open("pod-to-pod-cross-node/large-responses-hang");
  expect(await run("ssh worker-2 sed -i s/1500/1450/ /etc/cni/net.d/05-overlay.conflist")).toMatch(/^plain: Still/);
  expect(await run("ssh worker-2 sed -i s/1450/1350/ /etc/cni/net.d/05-overlay.conflist")).toMatch(
    /`worker-2` now.*`worker-1` still/,
  );
});

test("a count is told with the one before", async () => {
  const custom = inlineLab(
    "stale",
    `answer: commands
setUp: ["for n in 1 2 3; do kubectl create configmap stale-$n; done"]
mayChange: anything
checks: [{ id: clean, conditions: [{ command: kubectl get configmaps, cel: '!stdout.contains("stale")' }] }]
replies:
  milestones:
    - { check: clean, message: fewer, command: kubectl get configmaps -o name | grep stale | wc -l, cel: stdout == "0", observed: stdout }`,
    { text: { milestones: { fewer: { gained: "The stale ones fell from {before} to {count}." } } } },
  );
  provideLab(custom.lab);
  const { run } = await open(custom.lab.id, wordsWith([custom]));
  expect(await run("kubectl delete configmap stale-1")).toContain("from 3 to 2");
  expect(await run("kubectl delete configmap missing")).toMatch(/^(?!.*fell).*clean/);
});

test("what may be broken on the way excuses nothing else", async () => {
  const { run } = await open("delivery/blocked-by-a-job");
  expect(await run("flux suspend kustomization library")).toMatch(/^plain: That is fine for now. Put back/);
  expect(await run("kubectl delete service kubernetes")).toMatch(
    /^bad: The task does not allow that. Service default.kubernetes/,
  );
});

test("a second kubectl run is told to delete the first Pod", async () => {
  const { run } = await open("first-steps/run-a-pod");
  await run("kubectl run greeter --image=httpd:24");
  expect(await run("kubectl run greeter --image=httpd:2.4")).toMatch(/`greeter` already exists.*delete it first/);
});

test("a refused manifest is explained beside kubectl's words", async () => {
  const live = await open("first-steps/write-a-manifest");
  live.sync.write("pod.yaml", live.card.reference!.files["pod.yaml"]!.replace(/env:[^]*/, "env: TEAM=checkout\n"));
  live.loop.apply();
  expect(await live.read()).toMatch(/^bad: `env` must be a list.*cannot unmarshal string/);
});

test("every core lab that allows them has a half repair and a harmful move among its cases", () => {
  const labs = listCoreLabs().filter(
    ({ solution }) => solution.commands.length + Object.keys(solution.files).length > 0,
  );
  const without = (move: string) =>
    labs.filter((lab) => !casesOf(lab).mistakes.some((one) => one.move === move)).map(({ id }) => id);
  // One indivisible change repairs each.
  expect(without("half-repair")).toEqual(["deployments/roll-back", "autoscaling/two-cooks"]);
  // These answers only read or add objects, and have no guard of their own.
  expect(without("harmful")).toEqual([
    "components/modernise",
    "jobs/limited-job",
    "monitoring/first-queries",
    "monitoring/write-the-alert",
    "storage/write-a-class",
    "ingress-l7/write-the-rules",
    "jobs/the-right-kind",
  ]);
});

test("a look for an object of the files leads to Apply, until they are applied", async () => {
  const live = await open("probes/slow-starter");
  expect(await live.run("kubectl exec app -- ps")).toMatch(/^plain: If your files define that object, press \*\*Apply/);
  live.loop.apply();
  await live.read();
  expect(await live.run("kubectl get pod other")).not.toContain("If your files");
});
