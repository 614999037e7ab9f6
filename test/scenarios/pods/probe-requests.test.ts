import { advance, boot, exec, type World, workers } from "@workbook/engine";
import { expect, test } from "vitest";

const SITE = `server { listen 80; location /ok { return 200; } location /quiet { access_log off; return 200; } location /down { return 503; }
  location /good { return 302 /ok; } location /bad { return 301 /down; } location /loop { return 302 /loop; }
  location /away { return 302 https://login.example/; } location /secure { return 308 https://$host/ok; } }`;

const { world: start } = exec(boot(workers(1), { seed: 1 }), `kubectl create configmap site --from-literal=a.conf='${SITE}'`);

const probe = (path: string, periodSeconds = 5): object => ({ httpGet: { path, port: 80 }, periodSeconds });

function running(settings: object): World {
  const volumeMounts = [{ name: "site", mountPath: "/etc/nginx/conf.d" }];
  const containers = [{ name: "web", image: "nginx", volumeMounts, ...settings }];
  const spec = { volumes: [{ name: "site", configMap: { name: "site" } }], containers };
  return exec(start, `kubectl run web --image=nginx --overrides='${JSON.stringify({ spec })}'; sleep 40`).world;
}

test.each([
  ["/good", /1\/1(?![^]*ProbeWarning)/],
  ["/bad", /0\/1[^]*statuscode: 503/],
  ["/loop", /0\/1[^]*Get "http:\/\/[\d.]+\/loop": stopped after 10 redirects/],
  ["/secure", /0\/1[^]*Get "https:\/\/[\d.]+\/ok": dial tcp [\d.]+:443: connect: connection refused/],
  ["/away", /1\/1[^]*ProbeWarning.*Readiness probe warning: Probe terminated redirects, Response body: <html>/],
])("a probe that is redirected from %s", (path, expected) => {
  expect(exec(running({ readinessProbe: probe(path) }), "kubectl get pod web; kubectl events").stdout).toMatch(expected);
});

const count = (world: World, line: string, text: string): number => exec(world, line).stdout.split(text).length - 1;

test("each request of a probe is logged once, however often the log is read", () => {
  const world = running({ startupProbe: probe("/ok?start"), readinessProbe: probe("/good", 2), livenessProbe: probe("/quiet") });
  const later = exec(world, "kubectl logs web; sleep 30; kubectl logs web; sleep 30").world;
  expect(count(later, "kubectl logs web --since=80s", '/good" "kube-probe/1.36"')).toBe(40);
  expect(count(later, "kubectl logs web", "/ok?start")).toBe(1);
  expect(count(later, "kubectl logs web", "/quiet")).toBe(0);
  expect(count(later, "timeout 10 kubectl logs web -f --tail=0", "GET /good")).toBe(5);
});

test("the previous log has the probes that ended the container", () => {
  const world = running({ image: "httpd", livenessProbe: { ...probe("/missing"), initialDelaySeconds: 5 } });
  expect(count(world, "kubectl logs web --previous", '"GET /missing HTTP/1.1" 404')).toBe(3);
});

test("logged probes take no steps", () => {
  const [probed, plain] = [{ readinessProbe: probe("/ok", 1) }, {}].map((settings) => {
    const world = running(settings);
    return advance(world, { for: 100_000 }).simulation.steps - world.simulation.steps;
  });
  expect(probed).toBeLessThan((plain ?? 0) + 10);
});

test.each([
  ["livenessProbe", "httpGet", "1/1"],
  ["readinessProbe", "tcpSocket", "0/1"],
  ["startupProbe", "httpGet", "0/1"],
])("a %s by %s on an unknown port name errors, and never counts", (type, action, ready) => {
  const world = running({ ports: [{ name: "web", containerPort: 80 }], [type]: { [action]: { port: "http" }, periodSeconds: 5 } });
  const { stdout } = exec(world, "kubectl get pod web; kubectl events");
  expect(stdout).toMatch(new RegExp(`${ready} +Running +0 `));
  expect(stdout).toContain('probe errored and resulted in unknown state: strconv.Atoi: parsing "http": invalid syntax');
  expect(stdout).not.toContain("probe failed");
});

test("a hook on an unknown port name fails without a request", () => {
  const containers = [{ name: "web", image: "nginx", lifecycle: { postStart: { httpGet: { port: "1e1" } } } }];
  const line = `kubectl run web --image=nginx --overrides='${JSON.stringify({ spec: { containers } })}'; timeout 60 kubectl get pod web -w -o json`;
  expect(exec(start, line).stdout).toContain(String.raw`failed - error: strconv.Atoi: parsing \"1e1\": invalid syntax`);
});

test("an exec probe expands only the values that the spec spells out, and a hook expands none", () => {
  const env = [
    { name: "A", value: "one" },
    { name: "B", value: "$(A)" },
    { name: "C", valueFrom: { fieldRef: { fieldPath: "metadata.name" } } },
  ];
  const world = running({
    env,
    readinessProbe: { exec: { command: ["cat", "$(A),$(B),$(C),$(D),$$(A)"] } },
    lifecycle: { postStart: { exec: { command: ["touch", "/tmp/$(A)"] } } },
  });
  expect(exec(world, "kubectl events").stdout).toContain("one,$(A),,$(D),$(A)");
  expect(exec(world, "kubectl exec web -- ls /tmp").stdout).toBe("$(A)\n");
});
