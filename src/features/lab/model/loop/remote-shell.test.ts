import { expect, test } from "vitest";
import { startLocal } from "../../../../worker/local.ts";
import { linesToRun, lineToLook } from "./remote-shell.ts";

test("a question mark leads out of a remote shell, and then offers its command", () => {
  const session = startLocal("install/repair-a-cluster");
  const offers = ["ssh worker-1", "exit"].map((line) => {
    session.command(line);
    session.pass(3000);
    return lineToLook(session, "kubectl get pods");
  });
  expect(offers).toEqual(["exit", "kubectl get pods"]);
});

test("a step's command for the laptop leaves a remote shell first", () => {
  const session = startLocal("install/repair-a-cluster");
  expect(linesToRun(session, "ssh worker-1 reboot")).toBe("ssh worker-1 reboot");
  session.command("ssh worker-1");
  session.pass(3000);
  expect(linesToRun(session, "ssh worker-1 reboot")).toBe("exit\nssh worker-1 reboot");
  for (const line of ["sh etcd.sh get /", "cat ticket.txt", "helm history site", "sleep 60; kubectl top pods"])
    expect.soft(linesToRun(session, line)).toBe(`exit\n${line}`);
  for (const line of ["ip route", "cat /etc/hosts"]) expect.soft(linesToRun(session, line)).toBe(line);
});

test.each([
  ["ssh worker-1 ip route", "ip route"],
  ["ssh worker-1 'ip route; ip rule'", "ip route; ip rule"],
  ["ssh worker-1 'ip route'; ssh worker-2 'ip rule'", "exit"],
  ["ssh worker-1 ip route; kubectl get pods", "exit"],
  ["ssh worker-10 ip route", "exit"],
])("on worker-1, the question mark for %j offers %j", (command, offer) => {
  const session = startLocal("install/repair-a-cluster");
  session.command("ssh worker-1");
  session.pass(3000);
  expect(lineToLook(session, command)).toBe(offer);
});
