import { expect, test } from "vitest";
import { createStore } from "./store.ts";

/** A store that has its first frame, and a page that paints when the test says so. */
function start() {
  const paints: (() => void)[] = [];
  const calls: string[] = [];
  const store = createStore((notify) => paints.push(notify));
  const post = (ended, output = "") =>
    store.dispatch({ kind: "frame", frame: { ended }, logKept: 0, logAdded: [], output, sideOutput: {} });
  store.listen((output) => calls.push(output));
  store.subscribe(() => calls.push(`frame ${store.state().frame?.ended}`));
  post(0, "restored");
  return { post, calls, paint: () => paints.splice(0).forEach((notify) => notify()) };
}

test("the first frame and a frame without output wait for nothing", () => {
  const { post, calls } = start();
  post(1);
  expect(calls).toEqual(["restored", "frame 0", "frame 1"]);
});

test("output is painted before the subscribers are called", () => {
  const { post, calls, paint } = start();
  post(1, "created");
  expect(calls.slice(2)).toEqual(["created"]);
  paint();
  expect(calls.slice(2)).toEqual(["created", "frame 1"]);
});

test("the subscribers see every frame once, even if the next arrives before the paint", () => {
  const { post, calls, paint } = start();
  post(1, "created");
  post(2);
  paint();
  expect(calls.slice(2)).toEqual(["created", "frame 1", "frame 2"]);
});
