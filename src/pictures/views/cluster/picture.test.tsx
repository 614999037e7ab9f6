import { advance, boot, exec, inject, viewFacts, workers, type World } from "@workbook/engine";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { Cluster } from "./cluster.tsx";

const run = (world: World, line: string) => advance(exec(world, line).world, { for: 9000 });
const web = run(
  boot(workers(2), { seed: 1 }),
  "kubectl create deploy web --image=nginx:1.27 --replicas=2; kubectl expose deploy web --port 80",
);

/** The picture for a phone, which is the first of the two that the server draws. */
function drawn(world: World): string {
  return renderToStaticMarkup(<Cluster data={viewFacts.cluster(world)} options={{}} />).split("</svg>")[0] ?? "";
}

test("a new endpoint gets no line until kube-proxy has written its rule", () => {
  const lines = (world: World) => drawn(world).match(/data-solid/g)?.length;
  const proxies = web.topology.nodes.map(({ name }) => `${name}/kube-proxy`);
  const stopped = proxies.reduce((world, process) => inject(world, { kind: "kill", process }), web);
  const scale = "kubectl scale deploy web --replicas=3";
  expect(lines(run(web, scale))).toBe(3);
  expect(lines(run(stopped, scale))).toBe(2);
  expect(drawn(run(stopped, scale))).toContain("no forwarding rule for 10.244.");
});

test("a narrow legend keeps the count of every workload", () => {
  const picture = drawn(
    run(web, "for name in checkout inventory; do kubectl create deploy $name --image=nginx:1.27; done"),
  );
  expect(picture.match(/>\d\/\d<\/tspan>/g)).toHaveLength(3);
});

test("Pods without a node are not drawn in one", () => {
  const picture = drawn(run(web, "kubectl cordon worker-1 worker-2; kubectl scale deploy web --replicas=3"));
  expect(picture).toContain('class="map-no-node"');
  expect(picture.match(/class="map-node"/g)).toHaveLength(web.topology.nodes.length);
});

test("the server draws the picture as high as its place", () => {
  const picture = renderToStaticMarkup(<Cluster data={viewFacts.cluster(web)} options={{ height: "240" }} />);
  expect(picture.match(/<svg width="\d+" height="\d+"[^>]*data-unmeasured/g)?.join()).toMatch(
    /height="240".*height="240"/,
  );
});

test("a paused figure shows the failures of its moment", () => {
  const client = {
    name: "users",
    to: { service: "web" },
    exchange: { kind: "http", port: 80, path: "/" },
    ratePerSecond: 10,
  } as const;
  const world = run(inject(web, { kind: "traffic", client }), "kubectl scale deploy web --replicas=0");
  expect(renderToStaticMarkup(<Cluster data={viewFacts.cluster(world)} options={{}} clock="paused" />)).toContain(
    "map-failed",
  );
});

test("only a crowded picture goes without transitions", () => {
  expect(drawn(web)).not.toContain("data-crowded");
  expect(drawn(run(web, "kubectl scale deploy web --replicas=101"))).toContain("data-crowded");
});

test("the picture that a phone is served names every component in full", () => {
  const served = renderToStaticMarkup(<Cluster data={viewFacts.cluster(web)} options={{ control: "shown" }} />);
  const [narrow = ""] = served.split("</svg>");
  expect(["kubectl", "etcd", "controllers", "scheduler"].filter((name) => !narrow.includes(`>${name}</text>`))).toEqual(
    [],
  );
});
