import { describe, expect, test } from "vitest";
import { advance, boot, exec, open, outcomeOf, workers, type World, writeFile } from "../../index.ts";
import { cpuMax, cpuShares, cpuWeight } from "../../node/os/processes/cgroup.ts";

test.each([
  ["no limit", cpuMax(undefined), "max 100000"],
  ["half a core", cpuMax(500), "50000 100000"],
  ["two cores", cpuMax(2000), "200000 100000"],
])("cpu.max of %s (helpers_linux.go, 100 ms)", (_, got, wanted) => {
  expect(got).toBe(wanted);
});

// Values of the conversion as the Kubernetes blog prints them (January 2026: new conversion from cgroup v1 CPU shares to v2 CPU weight).
test.each([
  ["nothing requested", 0, 1],
  ["100m", 100, 17],
  ["one core", 1000, 100],
])("cpu.weight of %s", (_, milli, weight) => {
  expect(cpuWeight(cpuShares(milli))).toBe(weight);
});

const pair = (
  more: string,
): string => `{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {${more}terminationGracePeriodSeconds: 1,
  volumes: [{name: v, emptyDir: {}}],
  containers: [
   {name: app, image: nginx, ports: [{containerPort: 80}], resources: {requests: {cpu: 100m, memory: 64Mi}, limits: {cpu: 500m, memory: 128Mi}}, volumeMounts: [{name: v, mountPath: /data}]},
   {name: side, image: "busybox:1.36", command: [sleep, "3600"]}]}}`;

function running(more: string): World {
  const world = writeFile(boot(workers(1), { seed: 7 }), "/home/learner/p.yaml", pair(more));
  return advance(exec(world, "kubectl apply -f p.yaml").world, { for: 9000 });
}

function inside(world: World, container: string, command: string): string {
  const { stdout, stderr } = exec(world, `kubectl exec p -c ${container} -- ${command}`);
  return stdout + stderr;
}

describe("two containers of a pod", () => {
  const plain = running("");
  const shared = running("shareProcessNamespace: true, ");

  test.each([
    ["net", true],
    ["ipc", true],
    ["uts", true],
    ["user", true],
    ["time", true],
    ["pid", false],
    ["mnt", false],
    ["cgroup", false],
  ])("the namespace %s is the same: %s (pods docs; namespaces(7))", (type, isSame) => {
    const of = (container: string): string => inside(plain, container, `readlink /proc/self/ns/${type}`);
    expect(of("app")).toMatch(new RegExp(`^${type}:\\[\\d+\\]\\n$`));
    expect(of("app") === of("side")).toBe(isSame);
  });

  test("with shareProcessNamespace they share the PID namespace, and 1 is pause", () => {
    const of = (container: string): string => inside(shared, container, "readlink /proc/self/ns/pid");
    expect(of("app")).toBe(of("side"));
    expect(inside(shared, "side", "ps")).toMatch(/ 1 root +\/pause\n +7 root +nginx[^]*13 root +sleep 3600/);
    expect(inside(plain, "side", "ps")).not.toContain("nginx");
  });

  test("with it one may signal the other", () => {
    const told = exec(shared, "kubectl exec p -c side -- kill -QUIT 7").world;
    const later = advance(told, { for: 4000 });
    const restarts = exec(later, "kubectl get pod p -o jsonpath={.status.containerStatuses[0].restartCount}").stdout;
    expect(restarts).toBe("1");
  });

  test("with it no PID is listed twice", () => {
    expect(inside(shared, "side", "sh -c 'for i in $(seq 30); do ps -o pid | sort | uniq -d; done'")).toBe("");
  });

  test("with it a main process knows that it is not PID 1", () => {
    const text = pair("shareProcessNamespace: true, ").replace('sleep, "3600"', () => 'sh, -c, "echo $$$$; sleep 1d"');
    const { world } = exec(shared, `echo '${text}' | kubectl replace --force -f -; sleep 5`);
    expect(exec(world, "kubectl logs p -c side").stdout).toBe("13\n");
    expect(inside(world, "app", "cat /run/nginx.pid")).toBe("7\n");
  });

  test.each([
    ["TERM", "137 137"],
    ["INT", "137 137"],
    ["HUP", ""],
    ["KILL", ""],
  ])("SIG%s to pause ends the containers with [%s] (pause.c; pid_namespaces(7))", (signal, codes) => {
    const { world } = exec(shared, `kubectl exec p -c side -- kill -${signal} 1; sleep 20`);
    const path = "{.status.containerStatuses[*].lastState.terminated.exitCode}";
    expect(exec(world, `kubectl get pod p -o jsonpath='${path}'`).stdout).toBe(codes);
    expect(exec(world, "kubectl get events").stdout.includes("SandboxChanged")).toBe(codes !== "");
    expect(inside(world, "side", "wget -qO- localhost")).toContain("nginx");
  });

  test.each([
    ["{runAsUser: 4242}", "Operation not permitted"],
    ["{runAsUser: 0, capabilities: {drop: [KILL]}}", "sent"],
  ])("a sender with %s gets: %s (kill(2))", (securityContext, result) => {
    const text = pair("shareProcessNamespace: true, ").replace(
      "name: side,",
      `name: side, securityContext: ${securityContext},`,
    );
    const created = exec(boot(workers(1), { seed: 1 }), `echo '${text}' | kubectl create -f -`).world;
    expect(inside(advance(created, { for: 30_000 }), "side", "sh -c 'kill -0 7 && echo sent'")).toContain(result);
  });

  test("they reach each other on localhost, and by the pod's address", () => {
    expect(inside(plain, "side", "wget -qO- localhost:80")).toContain("nginx");
    const ip = exec(plain, "kubectl get pod p -o jsonpath={.status.podIP}").stdout;
    expect(inside(plain, "side", `wget -qO- ${ip}`)).toContain("nginx");
    expect(inside(plain, "side", "wget -qO- localhost:81")).toContain("Connection refused");
    expect(inside(plain, "side", "ip addr")).toContain(`inet ${ip}/24`);
    expect(inside(plain, "app", "hostname -i")).toBe(inside(plain, "side", "hostname -i"));
  });

  test("memory at /dev/shm is shared, a volume only where it is mounted", () => {
    const left = exec(plain, "kubectl exec p -c app -- sh -c 'echo hi > /dev/shm/x; echo hi > /data/x'").world;
    expect(inside(left, "side", "cat /dev/shm/x")).toBe("hi\n");
    expect(inside(left, "side", "cat /data/x")).toContain("No such file");
  });

  test("each sees its own limits in its cgroup", () => {
    const of = (container: string, file: string): string => inside(plain, container, `cat /sys/fs/cgroup/${file}`);
    expect(of("app", "cpu.max")).toBe("50000 100000\n");
    expect(of("app", "memory.max")).toBe(`${128 * 2 ** 20}\n`);
    expect(of("app", "cpu.weight")).toBe("17\n");
    expect(of("side", "cpu.max")).toBe("max 100000\n");
    expect(inside(plain, "app", "cat /proc/self/oom_score_adj")).toBe("993\n");
    expect(inside(plain, "app", "cat /proc/self/cgroup")).toBe("0::/\n");
  });
});

test("a script may become the shell that reads what is typed next", () => {
  let world = running("");
  const type = (line: string): string => {
    const done = exec(world, line);
    world = done.world;
    return done.stdout + done.stderr;
  };
  type("kubectl exec -it p -c app -- sh -c 'command -v bash >/dev/null && exec bash || exec sh'");
  expect(type("echo in $0; which bash sleep")).toBe("in bash\n/usr/bin/bash\n/usr/bin/sleep\n");
  type("exit");
  expect(type("kubectl exec p -c side -- sh -c 'command -v bash || which ls sh'")).toBe("/bin/ls\n/bin/sh\n");
});

describe("a command that goes on", () => {
  const plain = running("");
  const heardOf = (command: string, millis: number): string => {
    const opened = open(plain, `kubectl exec p -c side -- ${command}`);
    return outcomeOf(advance(opened.world, { for: millis }), opened.command).terminal;
  };

  test("is heard while it runs", () => {
    const loop = "sh -c 'for word in one two three; do echo $word; sleep 10; done'";
    expect(heardOf(loop, 5000)).toBe("one\n");
    expect(heardOf(loop, 15_000)).toBe("one\ntwo\n");
  });

  test("ping sends one echo each second", () => {
    const lines = heardOf("ping localhost", 2500).split("\n");
    expect(lines[0]).toBe("PING localhost (127.0.0.1): 56 data bytes");
    expect(lines.slice(1, -1).map((line) => /seq=\d+/.exec(line)?.[0])).toEqual(["seq=0", "seq=1", "seq=2"]);
  });
});

test("a server reads the variables that its shell has exported", () => {
  const run = "kubectl run p --image=workbook.example/web-app:1.0 --command -- sh -c 'export PORT=9090; exec web-app'";
  const world = advance(exec(boot(workers(1), { seed: 1 }), run).world, { for: 30_000 });
  expect(["9090", "8080"].map((port) => exec(world, `kubectl exec p -- wget -qO- localhost:${port}`).exitCode)).toEqual(
    [0, 1],
  );
});

test.each([
  ["traefik/whoami:v1.11", "/whoami"],
  ["nginx:1.27", "nginx -g 'daemon off;'"],
])("a second server cannot bind the port of PID 1 in %s", (image, command) => {
  const world = advance(exec(boot(workers(1), { seed: 1 }), `kubectl run p --image=${image}`).world, { for: 30_000 });
  const { stderr, exitCode } = exec(world, `timeout 10 kubectl exec p -- ${command}`);
  expect(stderr).toContain("Address already in use");
  expect(exitCode).toBe(1);
});
