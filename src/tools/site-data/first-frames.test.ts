import { labOf } from "@workbook/labs";
import { expect, test } from "vitest";
import { initialOptionsOf } from "../../pictures/views/initial-options.ts";
import { createHost } from "../../workbench/worker/host.ts";
import type { FromWorker } from "../../runtime/protocol/protocol.ts";
import { warmUp } from "../../worker/warm-up.ts";
import { firstFrameOf } from "./first-frames.ts";

test.each([
  ["first-steps/run-a-pod", "cluster"],
  ["pod-to-pod-same-node/repair-the-bridge", "cluster"],
  ["etcd/patch-night", "etcd"],
  ["monitoring/write-the-alert", "metrics"],
])("the first frame of %s is what the worker shows first, also after its warm-up", (id, name) => {
  const lab = labOf(id)!;
  const { view, data } = firstFrameOf(lab);
  expect(view).toBe(name);
  const posted: FromWorker[] = [];
  const host = createHost((message) => posted.push(message));
  host.receive({ kind: "start", lab: id, files: {} });
  expect([...warmUp(id)]).not.toEqual([]);
  const looked = host.queries.look({ name: view, options: initialOptionsOf(view, id) });
  expect([...posted, looked]).toMatchObject([{ kind: "frame" }, { json: JSON.stringify(data) }]);
});
