// After the specification of the Gateway API v1.5.1 (apis/v1/*_types.go), and curl 7.88 for certificates.
import { beforeAll, expect, test } from "vitest";
import {
  advance,
  AUTHORITY_CERTIFICATE,
  boot,
  certificateName,
  CLUSTER_AUTHORITY,
  cluster,
  exec,
  issueCertificate,
  notSimulatedSince,
  type World,
  writeFile,
} from "../../index.ts";

const ADDRESS = "203.0.113.10";

let up: World;

function run(world: World, ...lines: readonly string[]): World {
  return lines.reduce((next, line) => {
    const done = exec(next, line);
    expect(done.stderr).toBe("");
    return done.world;
  }, world);
}

function applied(world: World, manifest: string): World {
  return advance(run(writeFile(world, "/home/learner/all.yaml", manifest), "kubectl apply -f all.yaml"), { for: 3000 });
}

beforeAll(() => {
  const started = boot({ ...cluster(2), addOns: ["ingress-controller"], loadBalancers: [ADDRESS] }, { seed: 1 });
  const lines = ["a", "b", "c"].flatMap((name) => [
    `kubectl create deployment ${name} --image=hashicorp/http-echo:1.0 -- /http-echo -text=${name}`,
    `kubectl expose deployment ${name} --port=80 --target-port=5678`,
  ]);
  up = advance(run(started, ...lines), { for: 20_000 });
});

function asked(world: World, url: string, more = ""): string {
  const [, scheme = "", host = ""] = /^(https?):\/\/([^/]+)/.exec(url) ?? [];
  const known = `--resolve ${host}:${scheme === "https" ? 443 : 80}:${ADDRESS}`;
  const { stdout, stderr } = exec(world, `curl -sS -w ' %{http_code}' ${known} ${more} ${url}`);
  return stderr === "" ? stdout.replaceAll("\n", "") : (stderr.split("\n")[0] ?? "");
}

function gateway(listeners: string): string {
  return `apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: { name: web }
spec: { gatewayClassName: workbook, listeners: [${listeners}] }
`;
}

const HTTP = gateway("{ name: http, port: 80, protocol: HTTP }");

function route(rules: string, more = "hostnames: [shop.example]"): string {
  return `---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: shop }
spec: { parentRefs: [{ name: web }], ${more}, rules: [${rules}] }
`;
}

function to(...names: readonly string[]): string {
  return `backendRefs: [${names.map((name) => `{ name: ${name}, port: 80 }`).join(", ")}]`;
}

test("an exact path comes before the longest prefix, that before a method, that before headers", () => {
  const rules = [
    `{ ${to("a")} }`,
    `{ matches: [{ path: { value: /foo/bar } }], ${to("b")} }`,
    `{ matches: [{ path: { type: Exact, value: /foo } }, { headers: [{ name: X-Test, value: new }] }], ${to("c")} }`,
  ];
  const world = applied(up, HTTP + route(rules.join(", ")));
  const said = (path: string, more = ""): string => asked(world, `http://shop.example${path}`, more);
  expect(said("/")).toBe("a 200");
  expect(said("/foo")).toBe("c 200");
  expect(said("/foo/bar/x")).toBe("b 200");
  expect(said("/foo/barx")).toBe("a 200");
  expect(said("/", "-H 'X-Test: new'")).toBe("c 200");
  expect(said("/foo/bar", "-H 'X-Test: new'")).toBe("b 200");
  expect(asked(world, "http://other.example/")).toBe("Not Found 404");
});

test("a wildcard stands for any number of labels, unlike in an Ingress", () => {
  const world = applied(up, HTTP + route(`{ ${to("a")} }`, 'hostnames: ["*.shop.example"]'));
  expect(asked(world, "http://a.b.shop.example/")).toBe("a 200");
  expect(asked(world, "http://shop.example/")).toBe("Not Found 404");
});

test("a redirect leaves out its scheme's own port", () => {
  const filter = "{ type: RequestRedirect, requestRedirect: { scheme: https, port: 443, statusCode: 308 } }";
  const world = applied(up, HTTP + route(`{ filters: [${filter}] }`));
  const sent = exec(world, `curl -si --resolve shop.example:80:${ADDRESS} http://shop.example/x`).stdout;
  expect(sent).toMatch(/^HTTP\/1\.1 308 Permanent Redirect\r\nLocation: https:\/\/shop\.example\/x\r/);
});

test("a filter that is not simulated is reported as such, and its route is accepted", () => {
  const filter = "{ type: ResponseHeaderModifier, responseHeaderModifier: { remove: [Server] } }";
  const world = applied(up, HTTP + route(`{ filters: [${filter}], ${to("a")} }`));
  expect(notSimulatedSince(up, world).map(({ what }) => what)).toEqual([
    "spec.rules[0].filters[0].responseHeaderModifier has no effect",
  ]);
  const accepted = '.status.parents[0].conditions[?(@.type=="Accepted")].status';
  expect(exec(world, `kubectl get httproute shop -o jsonpath='{${accepted}}'`).stdout).toBe("True");
});

test("a route redirects, shares by weight, and answers 500 for a backend that is not there", () => {
  const rules = [
    `{ matches: [{ path: { value: /old } }], filters: [{ type: RequestRedirect, requestRedirect: { scheme: https, statusCode: 301 } }] }`,
    `{ matches: [{ path: { value: /none } }], ${to("nobody")} }`,
    `{ backendRefs: [{ name: a, port: 80, weight: 9 }, { name: b, port: 80 }] }`,
  ];
  let world = applied(up, HTTP + route(rules.join(", ")));
  const sent = exec(world, `curl -si --resolve shop.example:80:${ADDRESS} http://shop.example/old?x=1`).stdout;
  expect(sent).toMatch(/^HTTP\/1\.1 301 Moved Permanently\r\nLocation: https:\/\/shop\.example\/old\?x=1\r/);
  expect(asked(world, "http://shop.example/none")).toBe("Internal Server Error 500");
  const resolved = '.status.parents[0].conditions[?(@.type=="ResolvedRefs")].reason';
  expect(exec(world, `kubectl get httproute shop -o jsonpath='{${resolved}}'`).stdout).toBe("BackendNotFound");
  const heard: string[] = [];
  for (let request = 0; request < 60; request++) {
    const done = exec(world, `curl -s -H 'Host: shop.example' http://${ADDRESS}/`);
    heard.push(done.stdout.trim());
    ({ world } = done);
  }
  const others = heard.filter((name) => name === "b").length;
  expect(others).toBeGreaterThan(0);
  expect(others).toBeLessThan(16);
});

test("conditions say what a Gateway and a route lack", () => {
  const listeners =
    "{ name: http, port: 8080, protocol: HTTP }, { name: https, port: 443, protocol: HTTPS, tls: { certificateRefs: [{ name: none }] } }";
  const world = applied(up, gateway(listeners) + route(`{ ${to("a")} }`));
  const reasons = exec(
    world,
    "kubectl get gateway web -o jsonpath='{.status.listeners[*].conditions[*].reason}'",
  ).stdout;
  expect(reasons).toBe("PortUnavailable PortUnavailable ResolvedRefs Accepted Invalid InvalidCertificateRef");
  expect(exec(world, "kubectl get gateway web --no-headers").stdout).toMatch(/^web +workbook +203\.0\.113\.10 +True /);
  const refused = exec(
    writeFile(up, "/home/learner/bad.yaml", HTTP.replace("HTTP }", "HTTP, tls: { certificateRefs: [{ name: x }] } }")),
    "kubectl apply -f bad.yaml",
  );
  expect(refused.stderr).toContain("tls must not be specified for protocols ['HTTP', 'TCP', 'UDP']");
});

const KEY = "-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n";

/** A Secret with a certificate of the cluster's authority for one name. */
function withSecret(world: World, host: string): World {
  const day = 86_400_000;
  const { publicKey } = CLUSTER_AUTHORITY;
  const from = 20_000 * day;
  const until = 30_000 * day;
  const claim = {
    subject: certificateName(host),
    publicKey,
    serial: 2n,
    from,
    until,
    use: "server",
    hosts: [host],
  } as const;
  const files = {
    "tls.crt": issueCertificate(claim, CLUSTER_AUTHORITY),
    "tls.key": KEY,
    "ca.crt": AUTHORITY_CERTIFICATE,
  };
  const written = Object.entries(files).reduce(
    (next, [name, text]) => writeFile(next, `/home/learner/${name}`, text),
    world,
  );
  return run(written, `kubectl create secret tls ${host.replaceAll(".", "-")} --cert=tls.crt --key=tls.key`);
}

const INGRESS = `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: web }
spec:
  ingressClassName: workbook
  tls: [{ hosts: [shop.example], secretName: shop-example }, { hosts: [api.example], secretName: api-example }]
  defaultBackend: { service: { name: a, port: { number: 80 } } }
`;

test("by the name that a client asks for it gets its certificate, from an Ingress and from a listener", () => {
  const known = withSecret(withSecret(up, "shop.example"), "api.example");
  const listener = (name: string): string =>
    `{ name: ${name}, port: 443, protocol: HTTPS, hostname: ${name}.example, tls: { certificateRefs: [{ name: ${name}-example }] } }`;
  const routes = gateway(`${listener("shop")}, ${listener("api")}`) + route(`{ ${to("a")} }`, "hostnames: []");
  for (const manifest of [INGRESS, routes]) {
    const world = applied(known, manifest);
    expect(asked(world, "https://shop.example/", "--cacert ca.crt")).toBe("a 200");
    expect(asked(world, "https://api.example/", "--cacert ca.crt")).toBe("a 200");
    expect(asked(world, "https://shop.example/")).toMatch(/^curl: \(60\) SSL certificate problem/);
    expect(asked(world, "https://other.example/", "--cacert ca.crt")).toMatch(/^curl: \(60\)/);
  }
  const wrong = applied(known, INGRESS.replace("secretName: shop-example", "secretName: api-example"));
  expect(asked(wrong, "https://shop.example/", "--cacert ca.crt")).toBe(
    "curl: (60) SSL: no alternative certificate subject name matches target host name 'shop.example'",
  );
  expect(asked(wrong, "https://shop.example/", "-k")).toBe("a 200");
});

test("a listener's selector admits the routes of namespaces while they have its label", () => {
  const listener = (selector: string): string =>
    gateway(
      `{ name: http, port: 80, protocol: HTTP, allowedRoutes: { namespaces: { from: Selector, selector: ${selector} } } }`,
    );
  const unlabeled = applied(up, listener("{ matchLabels: { team: shop } }") + route(`{ ${to("a")} }`));
  expect(asked(unlabeled, "http://shop.example/")).toBe("Not Found 404");
  const labeled = run(unlabeled, "kubectl label namespace default team=shop", "sleep 1");
  expect(asked(labeled, "http://shop.example/")).toBe("a 200");
  expect(exec(labeled, "kubectl get gateway web -o jsonpath='{..attachedRoutes}'").stdout).toBe("1");
  const malformed = writeFile(up, "/home/learner/all.yaml", listener("{ matchExpressions: team }"));
  expect(exec(malformed, "kubectl apply -f all.yaml").stderr).toContain("matchExpressions");
});
