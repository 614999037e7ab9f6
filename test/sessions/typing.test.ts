// Whatever a learner does in the page counts in the grade. test/labs/typing.ts types each lab's reference.
import { type Lab, labOf } from "@workbook/labs";
import { describe, expect, test } from "vitest";
import { trialGrader } from "../../labs/verify/trial-grader.ts";
import { verdictOn } from "../labs/typing.ts";
import { startLocal } from "../../src/worker/local.ts";

describe("one-goal/delete-and-watch", () => {
  const lab = labOf("one-goal/delete-and-watch") as Lab;
  const [create = "", remove = ""] = lab.solution.commands;

  test("a line that waits for the one before it counts already", async () => {
    const session = startLocal(lab.id);
    for (const line of [create, "kubectl rollout status deployment/web", remove]) session.command(line);
    expect(session.state().frame?.typed).not.toContain(remove);
    expect(await verdictOn(trialGrader(lab), session)).toEqual([]);
  });

  test("what was saved in an editor counts", async () => {
    const session = startLocal(lab.id);
    session.command(create.replace("=3", "=1"));
    const line = "kubectl edit deployment web";
    session.command(line);
    const text = session.state().frame?.editing?.text ?? "";
    expect(text).toContain("replicas: 1");
    session.command(line, text.replace("replicas: 1", "replicas: 3"));
    session.command(remove);
    expect(await session.typed()).toContain(`kubectl patch deployment web --type=merge -p '{"spec":{"replicas":3}}'`);
    expect(await verdictOn(trialGrader(lab), session)).toEqual([]);
  });

  test("what was written in the page or in vi counts", async () => {
    const session = startLocal(lab.id);
    session.command(`${create.replace("=3", "=1")} --dry-run=client -o yaml > web.yaml`);
    const text = session.state().frame?.files["web.yaml"] ?? "";
    session.write("web.yaml", text.replace("replicas: 1", "replicas: 2"));
    session.command("vi web.yaml");
    const opened = session.state().frame?.editing;
    expect(opened?.text).toContain("replicas: 2");
    session.command("vi web.yaml", opened?.text.replace("replicas: 2", "replicas: 3"));
    expect(session.state().frame?.files["web.yaml"]).toContain("replicas: 3");
    for (const line of ["kubectl apply -f web.yaml", "kubectl rollout status deployment/web", remove])
      session.command(line);
    expect(await verdictOn(trialGrader(lab), session)).toEqual([]);
  });

  test("what was only written in the page counts", async () => {
    const session = startLocal(lab.id);
    session.command(`${create.replace("=3", "=1")} --dry-run=client -o yaml > web.yaml`);
    const text = session.state().frame?.files["web.yaml"] ?? "";
    session.write("web.yaml", text.replace("replicas: 1", "replicas: 3"));
    for (const line of ["kubectl apply -f web.yaml", "kubectl rollout status deployment/web", remove])
      session.command(line);
    expect(await verdictOn(trialGrader(lab), session)).toEqual([]);
  });

  test("what an interrupted command has done counts", async () => {
    const session = startLocal(lab.id);
    session.command(create);
    session.setPace(1);
    session.pass(9000);
    session.command("kubectl get pods --watch");
    session.pass(3000);
    session.interrupt();
    session.command(remove);
    session.interrupt();
    expect(await verdictOn(trialGrader(lab), session)).toEqual([]);
  });
});
