// Whatever a learner does in the page counts in the grade. test/labs/typing.ts types each lab's reference.
import { type Lab, labOf } from "@workbook/labs";
import { describe, expect, test } from "vitest";
import { trialGrader } from "../../labs/verify/trial-grader.ts";
import { verdictOn } from "../labs/typing.ts";
import { startLocal } from "../../src/worker/local.ts";

describe("deployments/scale-and-update", () => {
  const lab = labOf("deployments/scale-and-update") as Lab;
  const [scale = "", update = ""] = lab.solution.commands;
  const WAIT = "kubectl rollout status deployment/shop";
  const EXPORT = "kubectl get deployment shop -o yaml > shop.yaml";

  test("a line that waits for the one before it counts already", async () => {
    const session = startLocal(lab.id);
    for (const line of [update, WAIT, scale]) session.command(line);
    expect(session.state().frame?.typed).not.toContain(scale);
    expect(await verdictOn(trialGrader(lab), session)).toEqual([]);
  });

  test("what was saved in an editor counts", async () => {
    const session = startLocal(lab.id);
    const line = "kubectl edit deployment shop";
    session.command(line);
    const text = session.state().frame?.editing?.text ?? "";
    expect(text).toContain("replicas: 2");
    session.command(line, text.replace("replicas: 2", "replicas: 6"));
    session.command(update);
    expect(await session.typed()).toContain(`kubectl patch deployment shop --type=merge -p '{"spec":{"replicas":6}}'`);
    expect(await verdictOn(trialGrader(lab), session)).toEqual([]);
  });

  test("what was written in the page or in vi counts", async () => {
    const session = startLocal(lab.id);
    session.command(EXPORT);
    const text = session.state().frame?.files["shop.yaml"] ?? "";
    session.write("shop.yaml", text.replace("replicas: 2", "replicas: 4"));
    session.command("vi shop.yaml");
    const opened = session.state().frame?.editing;
    expect(opened?.text).toContain("replicas: 4");
    session.command("vi shop.yaml", opened?.text.replace("replicas: 4", "replicas: 6"));
    expect(session.state().frame?.files["shop.yaml"]).toContain("replicas: 6");
    for (const line of ["kubectl apply -f shop.yaml", WAIT, update]) session.command(line);
    expect(await verdictOn(trialGrader(lab), session)).toEqual([]);
  });

  test("what was only written in the page counts", async () => {
    const session = startLocal(lab.id);
    session.command(EXPORT);
    const text = session.state().frame?.files["shop.yaml"] ?? "";
    session.write("shop.yaml", text.replace("replicas: 2", "replicas: 6"));
    for (const line of ["kubectl apply -f shop.yaml", WAIT, update]) session.command(line);
    expect(await verdictOn(trialGrader(lab), session)).toEqual([]);
  });

  test("what an interrupted command has done counts", async () => {
    const session = startLocal(lab.id);
    session.command(scale);
    session.setPace(1);
    session.pass(9000);
    session.command("kubectl get pods --watch");
    session.pass(3000);
    session.interrupt();
    session.command(`${update}; ${WAIT}`);
    session.interrupt();
    expect(await verdictOn(trialGrader(lab), session)).toEqual([]);
  });
});
