import { expect, test } from "vitest";
import { advance, boot, exec, inject, machineChanges, workers, type World } from "../../index.ts";

const running = exec(boot(workers(1), 1), "kubectl run web --image=nginx:1.27; sleep 10").world;

function typed(lines: readonly string[], from = running): { readonly world: World; readonly said: string } {
  return lines.reduce(
    ({ world, said }, line) => {
      const done = exec(world, line);
      return { world: done.world, said: said + done.stdout + done.stderr };
    },
    { world: from, said: "" },
  );
}

test.each(["poweroff", "sudo shutdown -h now", "systemctl poweroff"])("%s leaves the node off", (line) => {
  const { world, said } = typed([`ssh worker-1 ${line}`, "sleep 70", "kubectl get nodes", "ssh worker-1 true"]);
  expect(said).toContain("NotReady");
  expect(said).toContain("No route to host");
  expect(machineChanges(running, world)).toEqual([{ node: "worker-1", name: "kubelet", how: "stopped" }]);
});

test("a node that was powered off restarts its containers when it boots", () => {
  const off = typed(["ssh worker-1 poweroff"]).world;
  const on = advance(inject(off, { kind: "boot-host", host: "worker-1" }), { for: 40_000 });
  expect(typed(["kubectl get pod web"], on).said).toMatch(/1\/1 +Running +1 /);
  expect(machineChanges(running, on)).toEqual([]);
});

test.each(["reboot", "shutdown -r now", "poweroff"])("%s ends the session, and a later exit is harmless", (line) => {
  const { world, said } = typed(["ssh worker-1", line]);
  expect(said).toBe("Connection to worker-1 closed by remote host.\nConnection to worker-1 closed.\n");
  expect(typed(["exit", "kubectl get pods -o name"], world).said).toBe("pod/web\n");
});

test.each(["shutdown -h +5", "poweroff --wtmp-only"])("%s is refused, and the node stays on", (line) => {
  expect(typed([`ssh worker-1 ${line}`, "ssh worker-1 systemctl is-active kubelet"]).said).toMatch(
    /not simulated.*\nactive\n$/,
  );
});

test("a reboot removes a file in /run, but not one in /root", () => {
  const { said } = typed([
    "ssh worker-1 'touch /run/marker /root/marker && reboot'",
    "ssh worker-1 'test -e /run/marker || echo gone; test -e /root/marker && echo kept'",
  ]);
  expect(said).toMatch(/gone\nkept\n$/);
});
