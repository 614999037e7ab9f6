import { exec, writeFile } from "@workbook/engine";
import type { LabPicture } from "@workbook/labs";
import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { stageStarter } from "../../labs/grading/stage.ts";
import { HOME } from "../../labs/scenario/environment.ts";
import { Drawing } from "../../src/pictures/drawings/traffic/loads/drawing.tsx";
import type { Loads } from "../../src/pictures/drawings/traffic/loads/model.ts";
import { readRoute } from "../../src/pictures/drawings/traffic/loads/read-route.ts";
import { loadsReader } from "../../src/pictures/drawings/traffic/loads/reader.ts";
import { liveDrawing } from "../../src/pictures/worker/lab-picture/live.ts";
import { loadLab } from "../labs/load.ts";
import { oneConnectionLab, pricesManifest } from "../labs/small-labs.ts";

const lab = oneConnectionLab();
const { world: start } = stageStarter(lab);
const PICTURE = { view: "loads", client: "checkout", service: "prices", apps: ["prices"], proxies: ["proxy"] };

function draw(world = start, options = {}) {
  const { snapshot, showsTrouble } = liveDrawing({ ...lab, picture: { ...PICTURE, ...options } }, [start, world])!;
  return { ...(snapshot.pictures[0] as Loads), showsTrouble };
}

test.each([
  [{}, 3, true],
  [{ limit: 9 }, 3, true],
  [{ limit: 12 }, 0, false],
  [{ limit: 9, goal: "overload" }, 3, false],
  [{ paths: { "/a": "prices", "/b": "price" } }, 6, true],
])("with %j, %i of the orders on one connection are marked", (options, marked, isTrouble) => {
  const { orders, showsTrouble } = draw(start, options);
  expect([orders.filter(({ isBad }) => isBad).length, showsTrouble]).toEqual([marked, isTrouble]);
});

test.each([
  [{}, { kind: "busy", count: 1 }],
  [{ limit: 9 }, { kind: "fitting", count: 9, total: 12 }],
  [
    { limit: 9, goal: "overload" },
    { kind: "busy", count: 1 },
  ],
  [{ paths: { "/a": "prices", "/b": "price" } }, { kind: "requests", count: 6, total: 12 }],
])("with %j, the measure is %j", (options, measure) => {
  expect(loadsReader.measures?.(draw(start, options))).toMatchObject([measure]);
});

test("the client opens the connections that its ConfigMap asks for, and each stays with its Pod", () => {
  const { orders } = draw(exec(start, "kubectl create configmap checkout --from-literal=connections=6").world);
  expect(new Set(orders.map(({ connection, pod }) => `${connection} ${pod}`)).size).toBe(6);
  expect(new Set(orders.map(({ pod }) => pod)).size).toBeGreaterThan(1);
});

test.each([
  { selects: "prices", to: "prices-all", kind: undefined, served: 12 },
  { to: "prices-all", kind: "service", served: 12 },
  { to: "prices", kind: "loop", served: 0 },
  { to: "prices-pods:8080", kind: "pods", served: 12 },
  { to: "prices-pods:8080", line: "kubectl rollout restart deployment prices; sleep 45", kind: "gone", served: 0 },
])("a proxy to $to leads to: $kind", ({ selects = "proxy", to, line = "true", kind, served }) => {
  const edited = writeFile(start, `${HOME}prices.yaml`, pricesManifest(selects, to));
  const { world } = exec(edited, `kubectl apply -f prices.yaml; kubectl delete pod -l app=proxy; sleep 15; ${line}`);
  const { upstream, orders } = draw(world);
  expect([upstream?.kind, orders.filter(({ pod }) => pod !== "").length]).toEqual([kind, served]);
});

/** Runs HAProxy behind a Service `prices` in the namespace `edge`. The namespace `default` has one of that name too. */
function routeInEdge(server: string) {
  const manifest = `
apiVersion: v1
kind: ConfigMap
metadata: { name: haproxy }
data:
  haproxy.cfg: |
    defaults
      mode http
    frontend site
      bind :8080
      default_backend web
    backend web
      server one ${server}
---
apiVersion: v1
kind: Pod
metadata: { name: proxy, labels: { app: proxy } }
spec:
  containers:
    - name: proxy
      image: haproxy:3.0
      volumeMounts: [{ name: config, mountPath: /usr/local/etc/haproxy }]
  volumes: [{ name: config, configMap: { name: haproxy } }]
`;
  const lines = [
    "kubectl delete deployment proxy",
    "kubectl create namespace edge",
    "sleep 1",
    "kubectl -n edge run web --image=workbook.example/web-app --port=8080 --expose",
    "kubectl -n edge expose pod web --name=web-pods --cluster-ip=None",
    "sleep 45",
    "kubectl -n edge apply -f edge.yaml",
    "kubectl -n edge expose pod proxy --name=prices --port=8080",
    "sleep 45",
  ];
  const { world } = exec(writeFile(start, `${HOME}edge.yaml`, manifest), lines.join("; "));
  return readRoute(world, { ...PICTURE, namespace: "edge" });
}

test.each([
  ["web:8080", { kind: "service", name: "web" }],
  ["web-pods:8080", { kind: "pods" }],
  ["prices:8080", { kind: "loop" }],
  ["prices.default:8080", { kind: "service", name: "prices" }],
])("an HTTP proxy in another namespace that forwards to %s leads to %j", (server, upstream) => {
  expect(routeInEdge(server)).toMatchObject({ proxies: [{ layer: 7, isReady: true, isSelected: true }], upstream });
});

function drawLevel(name: string, line: string) {
  const level = loadLab(`load-balancing/${name}`).lab;
  const { world } = stageStarter(level);
  const picture = { ...(level.picture as LabPicture), checksOnly: false };
  return liveDrawing({ ...level, picture }, [world, exec(world, line).world])!.snapshot.pictures[0] as Loads;
}

test("a Pod is listed as an endpoint if the selector matches it", () => {
  const { pods } = drawLevel("missing-endpoints", "kubectl set selector service shop version=v2; sleep 2");
  expect(pods.map(({ isListed, work }) => [isListed, work > 0])).toEqual([
    [false, false],
    [true, true],
    [true, true],
  ]);
});

test("each request names its host, and hosts share no connection", () => {
  const rules = "--rule='shop.test/*=gifts:80' --rule='cafe.test/*=cafe:80'";
  const line = `kubectl delete ingress --all; kubectl create ingress sites --class=workbook ${rules}; sleep 1`;
  const { orders, proxies } = drawLevel("host-and-path", line);
  const routes = orders.map(({ path, connection, pod }) => `${path.split("/")[0]} ${connection} ${pod}`);
  expect([...new Set(routes)]).toEqual(["shop.test 0 gifts", "cafe.test 1 cafe"]);
  expect(proxies).toMatchObject([{ kind: "ingress", isSelected: true }]);
});

test("a failure names the URL that reached no Pod", () => {
  const level = loadLab("load-balancing/host-and-path").lab;
  const { world } = exec(stageStarter(level).world, "kubectl apply -f ingress.yaml; sleep 1");
  const { snapshot, options } = liveDrawing({ ...level, picture: { ...level.picture, checksOnly: false } }, [world])!;
  const data = snapshot.pictures[0] as Loads;
  const props = { data, options, snapshot, share: 1, speed: 0, size: { width: 540, height: 352 }, onClick: () => {} };
  expect(renderToStaticMarkup(createElement(Drawing, props))).toMatch(/>HTTP 404<.*>cafe\.test\/, …</);
});

test("from outside, a port that no Service has is missing, and the only address leads to the Service that got it", () => {
  const line = "sed -i s/ClusterIP/LoadBalancer/ sites.yaml; kubectl apply -f sites.yaml; sleep 2";
  const { entrances, orders, pods } = drawLevel("one-public-address", line);
  expect(entrances?.balancers).toMatchObject([{ address: "203.0.113.10", service: { name: "cafe" } }]);
  expect(entrances?.ports.map(({ service }) => service?.name)).toEqual([undefined, "cafe", "gifts"]);
  expect(pods.map(({ exposure }) => exposure)).toEqual([["LoadBalancer"], ["LoadBalancer", "<pending>"]]);
  const viaBalancer = {
    balancer: "203.0.113.10",
    node: expect.stringMatching(/^worker-/),
    port: entrances?.ports[1]?.address,
  };
  expect(orders.map(({ entry }) => entry)).toEqual([
    { node: "worker-1", port: "30080" },
    { node: "worker-2", port: "30080" },
    viaBalancer,
    viaBalancer,
  ]);
  expect(orders.map(({ pod, isBad }) => [pod, isBad])).toEqual([
    ["", false],
    ["", false],
    ["cafe", true],
    ["cafe", true],
  ]);
});

test.each([
  ["host-and-path", 1, { isSolved: false, passed: ["by-path"] }, "met met open"],
  ["one-public-address", 1, { isSolved: false, passed: ["balancer"] }, "open met"],
  ["missing-endpoints", 1, { isSolved: false, passed: ["slice"] }, "open"],
  ["overload-a-pod", 1, { isSolved: true, passed: [] }, "met"],
  ["overload-a-pod", 0.9, { isSolved: true, passed: [] }, "open"],
])("in %s at share %d, the verdict %j leaves the goals %s", (name, share, verdict, marks) => {
  const props = { data: drawLevel(name, "true"), share, verdict, size: { width: 540, height: 352 } };
  const markup = renderToStaticMarkup(createElement(Drawing, props as never));
  expect(markup.match(/(?<=data-goal=")\w+/g)?.join(" ")).toBe(marks);
});
