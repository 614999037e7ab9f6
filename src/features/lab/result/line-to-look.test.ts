import { expect, test } from "vitest";
import { startLocal } from "../../../worker/local.ts";
import { lineToLook } from "./line-to-look.ts";

test("a question mark leads out of a remote shell, and then offers its command", () => {
  const session = startLocal("components/find-the-missing-step");
  const offers = ["ssh worker-1", "exit"].map((line) => {
    session.command(line);
    session.pass(3000);
    return lineToLook(session, "kubectl get pods");
  });
  expect(offers).toEqual(["exit", "kubectl get pods"]);
});
