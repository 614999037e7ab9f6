import { expect, test } from "vitest";
import type { Values } from "../../src/runtime/protocol/explorable.ts";
import type { GatesPicture } from "../../src/pictures/drawings/security/gates/reader.ts";
import { run } from "./play.ts";

const tripsOf = (id: string, settings: Values) => (run(id, settings).pictures[0] as GatesPicture).trips;

test.each<[Values, (string | undefined)[], string, string]>([
  [{}, [undefined, undefined], "system:anonymous", "list pods → 200"],
  [
    { kubelet: true, api: true },
    ["kubelet-authentication", "api-authorization"],
    "system:anonymous",
    "list pods → 403",
  ],
  [
    { kubelet: true, caller: "token" },
    ["kubelet-authorization", undefined],
    "system:serviceaccount:default:reports",
    "list pods → 200",
  ],
])("with %j, only the request to the API server is recorded", (settings, refusals, user, request) => {
  const trips = tripsOf("what-the-log-sees", settings);
  expect(trips.map(({ refusedBy }) => refusedBy)).toEqual(refusals);
  expect(trips.map(({ records }) => records)).toEqual([[], [{ user, request, data: [] }]]);
});

test.each([
  ["None", []],
  ["Metadata", [[]]],
  ["RequestResponse", [["password: dHVsaXA="]]],
])("the level %s records the data %j", (level, recorded) => {
  expect(tripsOf("audit-levels", { level })[0]?.records?.map(({ data }) => data)).toEqual(recorded);
});
