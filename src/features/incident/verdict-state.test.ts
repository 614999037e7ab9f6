import { expect, test } from "vitest";
import { startLocal } from "../../worker/local.ts";
import { rewindBefore } from "./rewind.ts";
import { verdictStateOf } from "./verdict-state.ts";

test("a verdict outlasts a look, is outdated by a change, and goes with a rewind", async () => {
  const session = startLocal("play/first-steps");
  const enter = (line: string): void => {
    session.command(line);
    session.pass(1000);
  };
  enter("kubectl get nodes");
  enter("kubectl create configmap judged");
  enter("kubectl get pods -w");
  const judged = await session.typed();
  const state = (): string => verdictStateOf(judged, session.state().frame!);
  session.interrupt();
  enter("kubectl get pods");
  expect(state()).toBe("current");
  enter("kubectl create configmap later");
  expect(state()).toBe("outdated");
  rewindBefore(session, 1, "");
  expect(state()).toBe("discarded");
});
