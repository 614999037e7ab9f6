// Memory that grows with DNS queries, and a start that grows with stored data.
import { boot, exec, type World } from "@workbook/engine";
import { beforeAll, describe, expect, test } from "vitest";

const NODES = [{ name: "worker-1", images: "all" }] as const;

const after = (world: World, line: string): World => exec(world, line).world;

describe("the storefront's lookups", () => {
  let idle: World;

  beforeAll(() => {
    const resolver = { name: "resolver", ip: "172.18.0.1", ports: [53], records: { "a.example.com": "203.0.113.8" } };
    const booted = boot({ nodes: NODES, addOns: ["kubeadm", "metrics-server"], outside: [resolver] }, { seed: 1 });
    idle = after(booted, "kubectl run reviews --image=workbook.example/web-app:1.0 --port=8080 --expose; sleep 20");
  });

  function withShop(...variables: readonly string[]): World {
    const flags = ["CATALOG_HOST=a.example.com", ...variables].map((variable) => `--env=${variable}`).join(" ");
    return after(idle, `kubectl run shop --image=workbook.example/storefront:1.0 ${flags}; sleep 40`);
  }

  function memoryOf(world: World): readonly string[] {
    return exec(world, "kubectl top pods -n kube-system -l k8s-app=kube-dns").stdout.match(/\d+Mi/g) ?? [];
  }

  // Each of two Pods has 15Mi, and 12Ki for each of its queries per second. There are 400 lookups a second.
  test.each([
    ["eight queries each with the search list", [], "33Mi"],
    ["two with an absolute name", ["CATALOG_HOST=a.example.com."], "19Mi"],
    ["nearly none with a cache", ["DNS_CACHE_SECONDS=30"], "15Mi"],
  ])("cost %s", (_, variables, memory) => {
    expect(memoryOf(withShop(...variables))).toEqual([memory, memory]);
  });

  test("multiply with retries, and cost nothing once the client is gone", () => {
    const retrying = after(withShop(), "kubectl delete pod reviews; sleep 40");
    expect(memoryOf(retrying)).toEqual(["90Mi", "90Mi"]);
    expect(memoryOf(after(retrying, "kubectl delete pod shop; sleep 40"))).toEqual(["15Mi", "15Mi"]);
  });

  test("get CoreDNS killed at its limit", () => {
    const world = after(withShop("RETRIES=9"), "kubectl delete pod reviews; sleep 15");
    expect(exec(world, "kubectl describe pods -n kube-system -l k8s-app=kube-dns").stdout).toContain("OOMKilled");
    expect(exec(world, "kubectl logs shop").stdout).toContain("4000 requests/s");
  });

  test("do not begin with an invalid setting", () => {
    expect(exec(withShop("RETRIES=many"), "kubectl logs shop").stdout).toContain("RETRIES must be a whole number");
  });
});

test.each([
  [250, "1", 10],
  [500, "1", 20],
  [500, "500m", 40],
])("the metrics store replays %i MiB with a CPU limit of %s in %i s", (mebibytes, cpu, seconds) => {
  const container = {
    name: "store",
    image: "workbook.example/metrics-store:1.0",
    resources: { limits: { cpu } },
    volumeMounts: [{ name: "data", mountPath: "/data" }],
    readinessProbe: { httpGet: { path: "/ready", port: 8080 }, periodSeconds: 1 },
  };
  const spec = { containers: [container], volumes: [{ name: "data", hostPath: { path: "/srv/a" } }] };
  const pod = JSON.stringify({ apiVersion: "v1", kind: "Pod", metadata: { name: "store" }, spec });
  const replaying = [
    `ssh worker-1 'sudo mkdir -p /srv/a/wal; sudo fallocate -l ${mebibytes}M /srv/a/wal/0'`,
    `echo '${pod}' | kubectl create -f -; sleep ${seconds}`,
  ].reduce(after, boot({ nodes: NODES }, { seed: 1 }));
  expect(exec(replaying, "kubectl get pod store").stdout).toContain("0/1");
  expect(exec(replaying, "sleep 4; kubectl get pod store").stdout).toContain("1/1");
});
