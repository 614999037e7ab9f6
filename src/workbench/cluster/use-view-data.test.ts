import { expect, onTestFinished, test, vi } from "vitest";
import { startLocal } from "../../worker/local.ts";
import { useViewData } from "./use-view-data.ts";

vi.mock("react", () => ({
  useState: () => [undefined, () => {}],
  useEffect: (effect: () => () => void) => onTestFinished(effect()),
}));

test("a slow view does not sit out its pause after Undo", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const session = startLocal("first-steps/run-a-pod");
  session.command("kubectl create configmap one");
  session.pass(1000);
  const request = vi.fn(async () => ({ kind: "data", json: "null", millis: 1000 }) as const);
  useViewData(session, request);
  session.pass(1000);
  await vi.advanceTimersByTimeAsync(500);
  expect(request).toHaveBeenCalledTimes(1);
  const { index, line } = session.state().frame!.commands[0]!;
  session.undo({ index, line, notes: { undone: "", repeated: "", alsoUndone: "" } });
  await vi.advanceTimersByTimeAsync(10);
  expect(request).toHaveBeenCalledTimes(2);
});
