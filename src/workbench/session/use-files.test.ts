import { expect, test, vi } from "vitest";
import { fakeWorkers } from "../../../test/sessions/fake-workers.ts";
import { startRemote } from "../../runtime/client/remote.ts";
import { FREE_CLUSTER } from "../../runtime/protocol/free-cluster.ts";
import { startAutosave } from "../../runtime/storage/autosave.ts";
import { createHost } from "../worker/host.ts";
import { syncPlaygroundFiles } from "./use-files.ts";

test("a paused playground stores each key at once, and only the last text", async () => {
  fakeWorkers((self) => {
    const host = createHost((event) => self.post(event));
    return { ...host.queries, start: host.receive, write: host.receive, "add-files": host.receive };
  });
  vi.stubGlobal("requestAnimationFrame", () => {});
  const session = startRemote({ lab: FREE_CLUSTER, files: {} });
  const store = vi.fn();
  startAutosave({ session, moment: session.moment, transcript: { text: "" }, store, holdsFiles: true });
  const sync = syncPlaygroundFiles(session);
  sync.connect();
  await vi.advanceTimersByTimeAsync(100);
  for (const text of ["a", "ab", "abc"]) {
    sync.write("note", text);
    await vi.advanceTimersByTimeAsync(20);
    expect(store.mock.lastCall?.[0].moment.inputs).toMatchObject([{ kind: "file", text }]);
  }
  expect(sync.files()["note"]).toBe("abc");
});
