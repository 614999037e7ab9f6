import { displayWidth } from "@workbook/engine";
import { expect, test } from "vitest";
import { drawHops } from "./hops.ts";
import { drawTimeline } from "./timeline.ts";
import { timelineOfLanes, timelineOfVitals } from "./timelines.ts";

const TIMELINE = {
  window: { from: 0, to: 20_000 },
  rows: [
    {
      label: "容器",
      bars: [
        { from: 0, to: 2000, text: "starting" },
        { from: 2000, to: 15_000, text: "运行中" },
      ],
    },
    {
      label: "Requests",
      signs: [
        { at: 15_000, sign: "✗", rank: 1 },
        { at: 15_001, sign: "✓" },
        { at: 5000, sign: "✓" },
      ],
    },
  ],
  events: [
    { at: 15_000, text: "SIGKILL" },
    { at: 90_000, text: "too late" },
  ],
};

test("a timeline aligns wide characters, explains short bars, and lets no success hide a failure", () => {
  expect(drawTimeline(TIMELINE, 51)).toEqual([
    "          |0 s      |5 s      |10 s     |15 s",
    "容器      [11][运行中                  ]",
    "Requests            ✓                   ✗",
    "15 s SIGKILL",
    "1 starting",
  ]);
});

test.for([40, 80, 200])("a timeline fits %i columns", (width) => {
  expect(Math.max(...drawTimeline(TIMELINE, width).map(displayWidth))).toBeLessThanOrEqual(width);
});

test("a state keeps its pattern, kills and goals have rows, and an empty row is left out", () => {
  const draw = (first: string) => {
    const phases = [
      { from: 0, to: 2000, state: first },
      { from: 2000, to: 4000, state: "backOff" },
    ];
    const goals = [{ kind: "kill", from: 10_000, to: 20_000 }];
    const vitals = { length: 20_000, name: "shop", phases, probes: [], customers: [], goals, kills: [2000] };
    return drawTimeline(timelineOfVitals({ ...vitals, unready: [{ from: 0, to: 1 }] } as never), 59);
  };
  expect(draw("hung").slice(1)).toEqual([
    "shop              [**][▓▓]",
    "killed                ▲",
    "Goal: first kill                      [10 s–20 s         ]",
    "* hung · ▓ CrashLoopBackOff",
  ]);
  expect(draw("backOff").at(-1)).toBe("▓ CrashLoopBackOff");
});

test("a packet's hops show where it changes and where it ends", () => {
  const places = ["client", "node", "web"].map((id) => ({ id, name: id }));
  const move = (from: string, at: string) => ({ kind: "move", from, at, copies: [], isWrapped: false });
  const beats = [
    move("client", "node"),
    { kind: "rewrite", at: "node", side: "destination", value: "10.244.1.2:80" },
    move("node", "web"),
    { kind: "end", at: "web", outcome: "refused", mtu: "" },
  ];
  const trip = { kind: "request", start: "client", source: "10.244.0.2", destination: "10.96.0.80:80", beats };
  expect(drawHops({ places, trips: [trip] } as never, 60)).toEqual([
    "Request  10.244.0.2 → 10.96.0.80:80",
    "  client › node (rewrites “to” 10.244.1.2:80)",
    "  › web ✗ refused: port closed",
  ]);
  const back = [move("web", "client"), { kind: "end", at: "client", outcome: "arrived" }];
  const refusal = { ...trip, kind: "refusal", start: "web", beats: back };
  expect(drawHops({ places, trips: [refusal] } as never, 60)[1]).toBe("  web › client ✗");
});

test("a short phase has the same pattern whatever else the picture has", () => {
  const legendOf = (keys: readonly string[]) => {
    const bars = keys.map((key, at) => ({ from: at * 1000, to: at * 1000 + 1000, text: { key } }));
    const picture = { window: { from: 0, to: 20_000 }, lanes: [{ title: "Pod", bars }] };
    return drawTimeline(timelineOfLanes(picture as never), 60).at(-1);
  };
  expect(legendOf(["serving", "shutdown"])).toBe("█ serving · \\ shutdown");
  expect(legendOf(["shutdown", "stillRouted"])).toBe("\\ shutdown · » still routed");
});

test("a rollout shows old against new Pods, and when it ends", () => {
  const columns = [0, 1, 2].map((renewed) => {
    const pods = [0, 1].map((at) => ({ state: at < renewed ? "newPod" : "oldPod" }));
    return { at: renewed * 5000, ready: 2, total: 2, pods };
  });
  const draw = (doneAt: number | undefined) =>
    drawTimeline(timelineOfLanes({ window: { from: 0, to: 10_000 }, rollout: { columns, doneAt } } as never), 60).join(
      "\n",
    );
  expect(draw(6010)).toMatch(/^Old, ready +2 +1 +0\nNew, ready +0 +1 +2\n[^]*^6.1 s the rollout ends$/m);
  expect(draw(undefined)).toContain("10 s the rollout has not ended");
});

function drawPod(bars: readonly (readonly [from: number, to: number, key: string])[], kill?: object) {
  const lane = { title: "Pod", bars: bars.map(([from, to, key]) => ({ from, to, text: { key, value: undefined } })) };
  return drawTimeline(timelineOfLanes({ window: { from: 0, to: 20_000 }, lanes: [lane], kill } as never), 46).slice(1);
}

test("a Pod's row ends at its exit, and what the page writes after that is an event", () => {
  const killed = drawPod(
    [
      [0, 10_000, "shutdown"],
      [10_000, 12_500, "cutOff"],
    ],
    { at: 10_000, isSent: true },
  );
  expect(killed).toEqual(["Pod  [shutdown          ]", "10 s SIGKILL · 10 s cut off, 2.5 s too early"]);
  const failed = drawPod([
    [0, 5000, "serving"],
    [5000, 20_000, "hookFailed"],
  ]);
  expect(failed).toEqual(["Pod  [serving ]", "5 s preStop failed"]);
});

test("a bar that has room for a part of its text shows that part", () => {
  expect(drawPod([[0, 5000, "stillRouted"]])).toEqual(["Pod  [still r…]", "[still r…] still routed"]);
});
