import { boot, exec, freeCluster, viewFacts, type World } from "@workbook/engine";
import { expect, test } from "vitest";
import { stillPlayer } from "./player.ts";
import { sceneOf } from "./scene.ts";
import { routePart } from "./tiers.ts";

const run = (world: World, line: string) => exec(world, `${line}; sleep 12`).world;
const shop = run(
  run(boot(freeCluster(), { seed: 1 }), "true"),
  "kubectl run web --image=nginx --env=API_URL=http://api/ --env=MODE=old --port=80 --expose; kubectl run api --image=nginx --port=80 --expose; kubectl create service clusterip old --tcp=80",
);
const sceneIn = (world: World) => sceneOf(stillPlayer(viewFacts.cluster(world)), 0);
const arrowsIn = (world: World) =>
  sceneIn(world).arrows.map(({ from, to, isBroken }) =>
    `${from} ${isBroken ? "✕" : "→"} ${to}`.replaceAll("default/", ""),
  );
const classOf = (kind: string) => exec(shop, `kubectl get ${kind} -o jsonpath={.items[0].metadata.name}`).stdout;

test("tiers are in the order of their calls, and a Service that nothing calls is not red", () => {
  expect(sceneIn(shop).services.map(({ target, tone }) => `${target?.name} ${tone}`)).toEqual([
    "web plain",
    "api plain",
    "old plain",
  ]);
  expect(arrowsIn(shop)).toEqual(["service web → service api"]);
  expect(arrowsIn(run(shop, "kubectl delete pod api"))).toEqual(["service web ✕ service api"]);
});

test.each([
  ["web:80", "→ service web", "plain"],
  ["web:81", "✕ service web", "bad"],
  ["wbe:80", "✕ service wbe", "bad"],
])("an Ingress for %s has the arrow %s", (backend, arrow, tone) => {
  const world = run(shop, `kubectl create ingress shop --class=${classOf("ingressclass")} --rule=/=${backend}`);
  expect(arrowsIn(world)).toContain(`Ingress shop ${arrow}`);
  expect(sceneIn(world).clients).toMatchObject([{ tone }]);
});

test("an Ingress of an unknown class has no controller", () => {
  const world = run(shop, "kubectl create ingress shop --class=other --rule=/=web:80");
  expect(sceneIn(world).clients).toMatchObject([{ notes: ["no controller"] }]);
});

test.each([
  ["http", "→"],
  ["other", "✕"],
])("an HTTPRoute for the listener %s has the arrow %s", (sectionName, arrow) => {
  const apply = (kind: string, spec: object) =>
    `echo '${JSON.stringify({ apiVersion: "gateway.networking.k8s.io/v1", kind, metadata: { name: "shop" }, spec })}' | kubectl apply -f -`;
  const gateway = apply("Gateway", {
    gatewayClassName: classOf("gatewayclass"),
    listeners: [{ name: "http", port: 80, protocol: "HTTP" }],
  });
  const route = apply("HTTPRoute", {
    parentRefs: [{ name: "shop", sectionName }],
    rules: [{ backendRefs: [{ name: "web", port: 80 }] }],
  });
  expect(arrowsIn(run(shop, `${gateway}; ${route}`)).slice(0, 2)).toEqual([
    `Gateway shop ${arrow} HTTPRoute shop`,
    "HTTPRoute shop → service web",
  ]);
});

test("the shortest wording of a route is its name", () => {
  const [route] = viewFacts.cluster(exec(shop, "kubectl create ingress menu --rule=/=web:80").world).routes ?? [];
  expect(routePart(route).names).toEqual(["Ingress menu", "menu"]);
});
