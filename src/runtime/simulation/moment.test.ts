import { expect, test } from "vitest";
import { createHost } from "../../workbench/worker/host.ts";
import { createStore } from "../client/store.ts";
import { FREE_CLUSTER } from "../protocol/free-cluster.ts";

test("long typing beside a running clock leaves a short history, which restores the last text", () => {
  const host = createHost(() => {});
  host.receive({ kind: "start", lab: FREE_CLUSTER, files: {} });
  host.receive({ kind: "pace", pace: 1 });
  for (let key = 1; key <= 300; key += 1) {
    host.receive({ kind: "add-files", files: { note: "a".repeat(key) }, isSaved: true });
    host.pass(200, () => true);
  }
  const moment = host.queries.moment({ isShared: true });
  expect(moment.inputs).toHaveLength(1);
  const store = createStore();
  createHost(store.dispatch).receive({ kind: "start", lab: FREE_CLUSTER, files: {}, moment });
  expect(store.state().frame).toMatchObject({ files: { note: "a".repeat(300) }, now: 60_000 });
  expect(store.state().frame?.isReplayDifferent).not.toBe(true);
});
