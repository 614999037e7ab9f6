import { holds } from "@workbook/labs";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { ClusterView } from "@workbook/engine";
import { describe, expect, test } from "vitest";
import { HOME_CLUSTER } from "../../src/features/book/home/home-cluster.ts";
import { fillTemplate, rangeOf, settingsOf } from "../../src/pictures/explorable/explorable-rules.ts";
import type { Action } from "../../src/runtime/protocol/explorable.ts";
import { readPages } from "../../src/tools/site-data/book.ts";
import { cardOf, readExplorable, readExplorables } from "../../src/tools/site-data/explorables.ts";
import { nextPlayer, podsAt, stillPlayer } from "../../src/pictures/views/cluster/player.ts";
import { translateColumn, translateNote } from "../../src/pictures/drawings/general/cards/phrases.ts";
import type { Card } from "../../src/pictures/drawings/general/cards/reader.ts";
import { expectOneClock } from "../drawings/one-clock.ts";
import { play, press, run, specs } from "../drawings/play.ts";
import { top } from "../structure/tree.ts";

const pages = readPages(top);
const manual = readFileSync(join(top, "docs/contributing/explorables.md"), "utf8");
const EXAMPLE = /```explorable\n([^`]*)```/.exec(manual)![1]!.replace(/^ {3}/gm, "");

describe.each([...specs])("%s", (id, spec) => {
  test("keeps one clock at each extreme, has at least two results, and its cards have no phrase that a translation would miss", () => {
    const changes = Object.entries(spec.controls ?? {}).flatMap(([name, control]) =>
      [rangeOf(control)[0], rangeOf(control).at(-1)]
        .filter((value) => value !== control.value)
        .map((value) => ({ [name]: value })),
    );
    const extremes = [{}, ...changes].map((settings) => expectOneClock(spec, settings));
    const pressed = Object.keys(spec.buttons ?? {}).map((button) => play(spec, {}, [press(button), 5000]));
    const results = new Set([...extremes, ...pressed].map(({ text }) => text));
    expect(results.size, `Every setting ends with: ${[...results].join("")}`).toBeGreaterThan(
      spec.controls || spec.buttons ? 1 : 0,
    );
    const missed = spec.pictures.flatMap(({ view, phrases = [] }, index) => {
      const cards = view === "cards" ? [...extremes, ...pressed].flatMap(({ pictures }) => pictures[index]).flat() : [];
      const options = { phrases: phrases as string[], shown: (phrases as string[]).map(() => "…") };
      return (cards as Card[]).flatMap(({ title, note }) => [
        translateColumn(title, options),
        translateNote(note, options),
      ]);
    });
    expect(missed.filter((text) => /(?:^| )\w+ [a-z]{2,}\b|\b[a-z]+ \d+$/.test(text))).toEqual([]);
  });
});

test("a translation shows a card's own phrases in its words, and leaves a program's output alone", () => {
  const options = { phrases: ["1. to {name}", "down"], shown: ["1. 转给 {name}", "已宕机"] };
  expect(translateNote("1. to $&, down, shutdown, 1x to a", options)).toBe("1. 转给 $&, 已宕机, shutdown, 1x to a");
  expect(translateNote("down", { phrases: ["down"] })).toBe("down");
});

test("only ipvlan gives a Pod the node's MAC address", () => {
  expect(run("cni-plugins", { plugin: "macvlan" }).text).toContain("its own MAC address");
  expect(run("cni-plugins", { plugin: "ipvlan" }).values["podMac"]).toMatch(/^ether \w\w:/);
  expect(run("cni-plugins", { plugin: "ipvlan" }).text).toContain("by IP address");
});

test("a longer preStop sleep loses fewer requests", () => {
  const lost = [0, 2, 3, 4].map((preStop) =>
    Number(run("lost-requests", { preStop, keepAlive: false }).values["lost"]),
  );
  expect(lost).toEqual([...new Set(lost)].toSorted((one, other) => other - one));
});

test("a deleted Pod stays in the picture for as long as requests are sent to it", () => {
  const { answer } = play(
    { ...specs.get("lost-requests")!, pictures: [{ view: "cluster" }], results: [] },
    { preStop: 0, keepAlive: false },
  );
  const look = (share: number) => answer({ kind: "look", share }).pictures[0] as ClusterView;
  let player = stillPlayer(look(0));
  const gone = Array.from({ length: 100 }, (_, step) => {
    player = nextPlayer(player, look(step / 100), { wall: step * 140, showsControl: false });
    return podsAt(player, step * 140).filter(({ isGone }) => isGone).length;
  });
  expect([gone[10], gone[45], gone[99]]).toEqual([0, 1, 0]);
});

test("on the home page, the Pods of a crashed node are replaced, and a command can be interrupted", () => {
  const crash: Action = {
    kind: "steps",
    steps: HOME_CLUSTER.clicks!["Node"]![0]!.steps!,
    values: { name: "worker-2" },
  };
  const textAfter = (millis: number) => play(HOME_CLUSTER, {}, [crash, millis]).text;
  expect([5000, 60_000, 90_000].map(textAfter)).toEqual(["unnoticed", "evicting", "survived"]);
  const first = { ...crash, values: { name: "worker-1" } };
  expect(play(HOME_CLUSTER, {}, [first, 5000]).values["failing"]).toBeGreaterThan(0);
  const update: Action = { kind: "type", line: "kubectl set image deployment/web web=workbook.example/web-app:2.0" };
  expect([300, 30_000].map((millis) => play(HOME_CLUSTER, {}, [update, millis]).text)).toEqual(["replacing", "healed"]);
  const watch: Action = { kind: "type", line: "kubectl get pods -w" };
  expect(play(HOME_CLUSTER, {}, [watch, 1000]).values["command"]).toBe("running");
  const { commands } = play(HOME_CLUSTER, {}, [
    watch,
    1000,
    { kind: "type", line: "echo $ready > a; cat a; echo b" },
    100,
  ]);
  expect(commands.map(({ exitCode }) => exitCode !== undefined)).toEqual([true, true, true]);
  expect(commands[2]?.output).toBe("\nb\n");
});

test("a click on the home page works while the prompt is in a shell on a node", () => {
  const enter: (Action | number)[] = [100, { kind: "type", line: "ssh worker-1" }, 500];
  expect(play(HOME_CLUSTER, {}, enter).prompt).toContain("worker-1");
  const { values, prompt } = play(HOME_CLUSTER, {}, [...enter, { kind: "steps", steps: ["kubectl get nodes"] }, 500]);
  expect([values["command"], prompt]).toEqual(["succeeded", undefined]);
});

test("the manual's example works", () => {
  const spec = cardOf(readExplorable(EXAMPLE)).spec;
  expect([play(spec).text, play(spec, { cpu: 1 }).text]).toEqual([
    "**2 Pods stay Pending,** because no node has 3 CPUs left.",
    "**All 4 Pods run.**",
  ]);
});

test.each([
  ["seconds: 8", "secs: 8", 'unknown field "secs"'],
  ["seconds: 8", "seconds: 8\nrepeatsFrom: 1", "repeatsFrom must be"],
  ["cpu: {", "n: {", "explorable.controls has a name that YAML reads as false"],
  ["pending: kubectl", "on: kubectl", "explorable.read has a name that YAML reads as true"],
  ["cpu: {", "presses: {", "cannot name a control"],
  ["value: 3", "value: 9", "cpu cannot be 9"],
  ["view: cluster", "view: map", 'there is no view "map"'],
  ["view: cluster", "view: cluster, pod: web", 'has no option "pod"'],
  ["pending > 0", "pendng > 0", 'there is no value "pendng"'], // cspell:ignore pendng
  ["pending > 0", "pending>0", "must be a name"],
  ["All <<ready>>", "All <<running>>", 'there is no value "running"'],
  ["- sleep 8", "- { wait: 8 }", 'unknown field "wait"'],
  ["- sleep 8", "- { stop: [nothing] }", 'no process matches "nothing"'],
  ["- sleep 8", "- kubectl delete pod <<podOf/web>>", "<<podOf/web>> works only in labs"],
  ["set resources deployment web", "set resources deployment shop", "failed in the setup"],
  ["{ tone: good,", "{ when: ready > 0,", "must have no condition"],
])("%s → %s is refused with its place", (good, bad, message) => {
  const text = `\n\n\`\`\`explorable\n${EXAMPLE.replace(good, bad)}\`\`\`\n`;
  const read = () =>
    readExplorables([{ ...pages[0]!, file: "docs/book/x.mdx", text }]).map(({ makeCard }) => makeCard());
  expect(read).toThrow("docs/book/x.mdx:3: ");
  expect(read).toThrow(message);
});

test("names keep their type, add, and leave the shell's own alone", () => {
  const given = [
    "<<a>>",
    "<<a.text>>",
    "<<a+1>> <<b>> $HOME",
    { if: "a > 2", c: 1 },
    { if: "a <= 2 && b == 'x y'", c: "<<b>>" },
  ];
  expect(fillTemplate(given, { a: 2, b: "x y" })).toEqual([2, "2", "3 x y $HOME", { c: "x y" }]);
  expect(holds("a >= b", { a: 10, b: 9 })).toBe(true);
});

test("settings from an address are used only if the control has them", () => {
  expect(settingsOf(specs.get("pod-cidrs")!, { prefix: "23", mask: "; rm", x: 1 })).toEqual({ prefix: 23, mask: 24 });
});
