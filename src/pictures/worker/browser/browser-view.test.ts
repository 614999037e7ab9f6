import { boot, exec, type World, workers } from "@workbook/engine";
import { expect, test } from "vitest";
import { browserViewOf } from "./browser-view.ts";

function after(start: World, ...lines: readonly string[]): World {
  return lines.reduce((world, line) => {
    const result = exec(world, line);
    expect(result.exitCode, `${line}: ${result.stderr}`).toBe(0);
    return result.world;
  }, start);
}

const empty = boot({ ...workers(1), addOns: ["ingress-controller"], loadBalancers: ["203.0.113.10"] }, { seed: 1 });
const site = after(
  empty,
  "kubectl create namespace shop",
  "kubectl run web --image=nginx:1.27 -n shop",
  `echo '{apiVersion: v1, kind: Pod, metadata: {name: a.b, labels: {app: a}}, spec: {containers: [{name: a, image: "nginx:1.27"}]}}' | sed '1i ---' | kubectl apply -f -`,
  "kubectl run typo --image=nginx:1.277",
  "kubectl expose pod web -n shop --port=80",
  "kubectl expose pod web -n shop --name=wrong --port=81 --target-port=81",
  "kubectl create service nodeport empty --tcp=80 --node-port=30080",
  "kubectl create ingress web --class=workbook -n shop --rule='shop.example/*=web:80' --rule='old.example/*=wrong:81' --rule='*.any.example/*=web:80'",
  "sleep 30",
);
const pageAt = (address: string, world = site) => browserViewOf(world, address).visit?.page;
const WELCOME = {
  kind: "response",
  status: 200,
  isHtml: true,
  body: expect.stringMatching(/^<!DOCTYPE[^]*<\/html>\n$/),
};

test("a cluster without applications has no page", () => {
  expect(browserViewOf(empty)).toEqual({ sites: [], address: "" });
});

test("the customers' addresses come first, and the first one opens", () => {
  const { sites, address, visit } = browserViewOf(site);
  expect(sites).toEqual([
    ...["shop.example", "old.example", "worker-1:30080", "service/empty", "service/web.shop", "service/wrong.shop:81"],
    ...["pod/a.b", "pod/typo", "pod/web.shop"],
  ]);
  expect(address).toBe("shop.example");
  expect(visit).toMatchObject({ page: WELCOME, aid: { kind: "host", host: "shop.example", ip: "203.0.113.10" } });
});

test("a route without host names has those of its listeners", () => {
  const objects = [
    "kind: Gateway, spec: {gatewayClassName: workbook, listeners: [{name: a, port: 80, protocol: HTTP, hostname: tea.example}]}",
    "kind: HTTPRoute, spec: {parentRefs: [{name: tea}], rules: [{backendRefs: [{name: web, port: 80}]}]}",
  ].map((fields) => `{apiVersion: gateway.networking.k8s.io/v1, metadata: {name: tea}, ${fields}}`);
  const lines = objects.map((object) => `echo '${object}' | sed '1i ---' | kubectl apply -n shop -f -`);
  const world = after(site, ...lines, "sleep 5");
  expect(browserViewOf(world).sites).toContain("tea.example");
  expect(pageAt("tea.example", world)).toMatchObject(WELCOME);
});

test.each(["http://shop.example/#top", "a.any.example", "service/web.shop", "pod/web.shop:80/index.html", "pod/a.b"])(
  "%s shows the page of nginx",
  (address) => expect(pageAt(address)).toMatchObject(WELCOME),
);

test.each([
  ["old.example", 502],
  ["shop.example/it's;$(missing)", 404],
  ["203.0.113.10", 404],
])("%s responds with %i", (address, status) => expect(pageAt(address)).toMatchObject({ status }));

test.each([
  ["web.shop.svc.cluster.local", "name", "Could not resolve host"],
  ["worker-1:30080", "refused", "Failed to connect"],
  ["localhost:8080", "refused", "Failed to connect"],
  ["10.96.0.1", "timeout", "(28)"],
  ["pod/typo", "forward", "pod is not running"],
  ["service/missing", "forward", "not found"],
  ["file:///etc/passwd", "address", ""],
  ["javascript:alert(1)", "address", ""],
])("%s fails", (address, reason, message) =>
  expect(pageAt(address)).toEqual({ kind: "failure", reason, message: expect.stringContaining(message) }),
);

test("a very long address is refused", () => {
  expect(pageAt(`shop.example/${"a".repeat(2000)}`)).toMatchObject({ reason: "address" });
});

test("the learner's own port forward is reached, also while their shell is on a node", () => {
  const world = after(site, "kubectl -n shop port-forward pod/web 8080:80 &", "sleep 1", "ssh worker-1");
  expect(world.shell?.inside).toBeDefined();
  expect(pageAt("localhost:8080", world)).toMatchObject(WELCOME);
});

test("text is not taken for HTML, and a redirect is followed", () => {
  const world = after(
    site,
    `kubectl exec a.b -- sh -c 'cd /usr/share/nginx/html; echo "<b>" > a.txt; mkdir d; echo "<i>" > d/index.html'`,
    "kubectl expose pod a.b --name=ab --port=80",
    "kubectl create ingress files --class=workbook --rule='files.example/*=ab:80'",
    "sleep 5",
  );
  expect(pageAt("pod/a.b/a.txt", world)).toMatchObject({ isHtml: false, body: "<b>\n" });
  expect(pageAt("files.example/d", world)).toMatchObject({ body: "<i>\n", redirectedTo: "/d/" });
});

test("a page behind a certificate that is not trusted is shown with a warning", () => {
  expect(pageAt("https://shop.example")).toMatchObject({ ...WELCOME, isUntrusted: true });
  expect(pageAt("shop.example")).toMatchObject({ isUntrusted: false });
});
