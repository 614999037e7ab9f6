import type { Level } from "@workbook/labs";
import { expect, test, vi } from "vitest";
import type { BenchCard } from "../../../../runtime/protocol/card.ts";
import { bindPicture, findBeginning, listMarkedLines } from "./bindings.ts";

const level: Level = {
  series: "any",
  number: 1,
  begin: { field: "site" },
  controls: { pause: { field: "hooks.0.wait", min: 0, max: 30 } },
  clicks: {
    Member: [
      { when: "isUp == false", command: "start <<name>>", waits: true },
      { when: "name != 'b'", command: "stop <<name>> <<count>>" },
    ],
    Client: [{ when: "missing == 1", command: "put" }],
    Pod: [{ command: "delete <<kind>> <<title>>" }],
    Site: [{ field: "site", value: "<<name>>" }],
  },
};

function bind(text: string) {
  const place = { text, write: vi.fn(), type: vi.fn(), offer: vi.fn(), report: vi.fn() };
  return { ...place, handles: bindPicture({ level, words: {} } as BenchCard, { count: 3 }, place) };
}

test.for([
  ["wait: 5\nhooks:\n  - wait:   5 # 5 s\n", "wait: 5\nhooks:\n  - wait:   12 # 5 s\n"],
  ["a: 1\r\n---\r\nhooks: [{ wait: sleep 5 }]\r\n", "a: 1\r\n---\r\nhooks: [{ wait: sleep 12 }]\r\n"],
  ['{"hooks": [{"wait": "10.0.0.5/5"}]}', '{"hooks": [{"wait": "10.0.0.5/12"}]}'],
] as const)("a drag changes only its number in %j", ([before, after]) => {
  const { handles, write } = bind(before);
  expect(handles.settings).toEqual({ pause: 5 });
  handles.onSet!("pause", 5);
  handles.onSet!("pause", 12);
  expect(write.mock.calls).toEqual([[after]]);
});

test.for(["", "hooks: [{ wait: 5", "hooks: [{ wait: soon }]", "hooks: 5"])("nothing can be dragged in %j", (text) => {
  const { handles, write } = bind(text);
  handles.onSet!("pause", 12);
  expect([handles.controls, write.mock.calls]).toEqual([{}, []]);
});

test("a click types its command, leaves it at the prompt, or sets a field", () => {
  const { handles, type, offer, write } = bind("site:\nother: 1\n");
  handles.onClick({ kind: "Member", name: "a" });
  handles.onClick({ kind: "Member", name: "b" });
  handles.onClick({ kind: "Member", name: "c", isUp: false });
  handles.onClick({ kind: "Site", name: "east" });
  expect([type, offer, write].map(({ mock }) => mock.calls)).toEqual([
    [["stop a 3"]],
    [["start c"]],
    [["site: east\nother: 1\n"]],
  ]);
  expect(["a", "b"].map((name) => handles.clickOf!({ kind: "Member", name }))).toEqual(["stop a 3", undefined]);
});

test("a click with an unknown value is reported", () => {
  const { handles, report } = bind("");
  handles.onClick({ kind: "Client", name: "a" });
  expect(report.mock.calls).toEqual([[expect.stringMatching(/level.clicks.Client: .*missing/)]]);
});

test("a click with an unknown placeholder is reported, and types nothing", () => {
  const { handles, report, type } = bind("");
  handles.onClick({ kind: "Pod", name: "a" });
  expect(report.mock.calls).toEqual([[expect.stringMatching(/level.clicks.Pod: <<title>>.*count, isUp, kind, name/)]]);
  expect(type).not.toHaveBeenCalled();
});

test("the marks follow their fields", () => {
  const text = "# new\nsite: east\nhooks:\n  - wait: 5\n";
  expect(listMarkedLines(level, text)).toEqual([2, 4]);
  expect(findBeginning(level, text)).toEqual({ start: 12, end: 16 });
  expect(findBeginning({ ...level, begin: { line: 1 } }, text)).toEqual({ start: 5, end: 5 });
});

test("a level begins between the quotes of an empty string", () => {
  const level = { series: "any", number: 1, begin: { field: "a" } };
  expect(findBeginning(level, '{"a":""}')).toEqual({ start: 6, end: 6 });
});
