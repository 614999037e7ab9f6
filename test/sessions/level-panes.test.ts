// A level's picture, goals, reply and terminal must agree.
import { labOf } from "@workbook/labs";
import { expect, onTestFinished, test } from "vitest";
import { drawingOf, present } from "../../src/features/lab/reply/presentation.ts";
import { openLiveLab } from "../labs/live-lab.ts";

async function open(id: string) {
  const lab = labOf(id)!;
  const live = openLiveLab(lab);
  onTestFinished(live.close);
  await live.finish();
  const { card, loop, sync, transcript } = live;
  const look = async () => {
    const state = loop.state();
    const cluster = await live.session.picture([]);
    const drawing = cluster.kind === "data" ? JSON.parse(cluster.json) : undefined;
    const shown = present({ card, state, position: state.position, live: drawing });
    return { ...shown, data: drawingOf(shown.run, drawing)?.snapshot.pictures[0], printed: transcript.text };
  };
  const run = async (...lines: string[]) => {
    for (const line of lines) {
      transcript.text = "";
      live.type(line);
      await live.finish();
    }
    return look();
  };
  const edit = async (change: (solution: string) => string) => {
    const [[path, solution]] = Object.entries(lab.solution.files);
    sync.write(path, change(solution));
    loop.tryFiles();
    await live.finish();
    return look();
  };
  return { card, look, run, edit };
}

test("kubectl prints the node's state that the picture shows", async () => {
  const { run } = await open("cni/silent-sabotage");
  for (const [move, isReady] of [
    ["/etc/cni/net.d/pods.conflist /tmp", false],
    ["/tmp/pods.conflist /etc/cni/net.d", true],
  ]) {
    const { data, printed } = await run(`ssh worker-1 mv ${move}`, "kubectl get node worker-1");
    expect([data.nodes.home.isReady, printed.includes(" Ready")]).toEqual([isReady, isReady]);
  }
});

test("a container that the picture shows running takes a command", async () => {
  const { run } = await open("pods/burnt-loaf");
  const restart = "kubectl exec bakery-0 -c baker -- kill 1";
  expect(await run(restart, restart)).toMatchObject({ printed: "", data: { baker: { state: "running" } } });
  expect(await run("kubectl get pods")).toMatchObject({
    printed: expect.stringMatching(/2\/2 +Running +2 /),
    data: { baker: { restarts: 2 } },
  });
});

test("a Pod that serves stays in the picture when the API server starts without etcd", async () => {
  const { run } = await open("components/undying-pod");
  const [manifests, aside] = ["/etc/kubernetes/manifests", "/root"];
  const move = (name: string, from: string, to: string) => `ssh control-plane mv ${from}/${name}.yaml ${to}; sleep 25`;
  const { data, reaction } = await run(
    move("kube-apiserver", manifests, aside),
    move("etcd", manifests, aside),
    move("kube-apiserver", aside, manifests),
  );
  expect(data).toMatchObject({ service: "served", desired: 1, pods: [{ stage: "running" }] });
  expect(reaction.text).toContain("API server");
});

test("an answer that removes what must stay has unknown goals and an old picture", async () => {
  const { edit } = await open("termination/beat-the-clock");
  const shown = await edit((text) => text.replace(/ +readinessProbe:\n.*\n.*\n/, ""));
  expect(shown).toMatchObject({ isUnknown: true, isOld: true });
});

test("no line of a level's example that is labeled as the losing choice wins", async () => {
  const { card, edit } = await open("termination/past-the-shell");
  for (const line of card.level!.example!.trim().split("\n")) {
    const [command, label] = line.split(/ +# /);
    const script = JSON.stringify(command.replace("/program", "/web-app"));
    const { reaction } = await edit((text) => text.replace(/(?<=-c, ).*(?=\])/, script));
    expect([line, reaction.tone === "good"]).toEqual([line, !label.includes("child")]);
  }
});

test("customers go on sharing two Pods while one of them fails", async () => {
  const { customers } = (await (await open("probes/step-aside")).look()).data;
  const [first, last] = [customers.find, customers.findLast].map((find) =>
    find.call(customers, (one) => !one.isServed),
  );
  const during = customers.filter(({ at }) => at >= first.at && at <= last.at);
  expect(during.filter(({ pod }) => pod === "other").length / during.length).toBeGreaterThan(0.35);
});

test("a finale's last reply ticks the goal that was just met", async () => {
  const { card, edit } = await open("termination/friday-release");
  await edit((text) => text.replace("maxSurge: 3", "maxSurge: 1"));
  expect((await edit((text) => text)).reaction.praise).toBe(card.words.checks["in-time"].title);
});
