import { workers } from "@workbook/engine";
import { PROXY_URL, proxyLab, proxyRuns } from "../../../authoring/proxy-lab.ts";
import { applying } from "../../../authoring/task-lab.ts";
import { goal } from "../../../checks/goals.ts";
import { backendOf, curl, type Finder, reachInOrder, type Sent, trafficOf } from "../../../checks/test-traffic.ts";
import type { Lab } from "../../../model/lab.ts";

const MIRROR = `server { return 200 "path=$request_uri host=$http_host for=$http_x_forwarded_for version=$http_x_api_version\\n"; }`;

function mirror(name: string): string {
  return `---
apiVersion: v1
kind: Pod
metadata: { name: ${name}, labels: { app: ${name} } }
spec:
  containers: [{ name: app, image: "nginx:1.27", volumeMounts: [{ name: config, mountPath: /etc/nginx/conf.d }] }]
  volumes: [{ name: config, configMap: { name: mirror } }]
---
apiVersion: v1
kind: Service
metadata: { name: ${name} }
spec: { selector: { app: ${name} }, ports: [{ port: 80 }] }
`;
}

/** The requested path, the backend, the path that it must get, and the host. */
const REQUESTS = [
  ["/api/orders/7?full=1", "api", "/orders/7?full=1", "shop.example"],
  ["/cart/api/x?y=2", "web", "/cart/api/x?y=2", "eu.shop.example"],
  ["/apiary", "web", "/apiary", "shop.example"],
  ["/api/", "api", "/", "b2b.example"],
] as const;

/** Every second request comes from another client, which forges the header. */
const condition = trafficOf(
  REQUESTS.map(([path, , , host], index) =>
    index % 2 === 0
      ? curl(PROXY_URL + path, `Host: ${host}`)
      : `kubectl exec web -- ${curl(`http://proxy${path}`, `Host: ${host}`, "X-Forwarded-For: 10.0.0.1")}`,
  ),
);

/** What the backends report as a field. */
function reports(field: string, wanted: (sent: Sent, index: number) => string | undefined): Finder {
  return (sent) =>
    sent.flatMap((one, index) => {
      const found = new RegExp(`${field}=(.*?)(?: \\w+=|$)`).exec(one.text)?.[1];
      const right = wanted(one, index);
      return right === undefined || found === right
        ? []
        : [`${field}=${found ?? ""} at ${backendOf(one)} instead of ${right}`];
    })[0];
}

export const forwardTheRequest: Lab = proxyLab({
  id: "ingress-l7/forward-the-request",
  seed: 3506,
  software: "nginx",
  cluster: workers(1),
  setUp: [
    applying(
      `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: mirror }\ndata:\n  default.conf: |\n    ${MIRROR}\n${mirror("web")}${mirror("api")}`,
    ),
  ],
  starter: `server {
  listen 8080;
  location / {
    proxy_pass http://web;
  }
  location /api/ {
    proxy_set_header X-Api-Version 2;
    proxy_pass http://api;
  }
}
`,
  solution: `server {
  listen 8080;
  location / {
    proxy_set_header Host $host;
    proxy_set_header X-Forwarded-For $remote_addr;
    proxy_pass http://web;
  }
  location /api/ {
    proxy_set_header Host $host;
    proxy_set_header X-Forwarded-For $remote_addr;
    proxy_set_header X-Api-Version 2;
    proxy_pass http://api/;
  }
}
`,
  goals: [
    goal(
      "paths",
      proxyRuns("paths"),
      condition("paths/backend", reachInOrder(REQUESTS.map(([path, backend]) => [path, backend]))),
      condition(
        "paths",
        reports("path", (_, index) => REQUESTS[index]?.[2]),
      ),
    ),
    goal(
      "headers",
      condition(
        "headers/host",
        reports("host", (_, index) => REQUESTS[index]?.[3]),
      ),
      condition(
        "headers",
        reports("for", ({ arrivals }) => arrivals[0]?.source),
      ),
      condition(
        "headers/version",
        reports("version", (one) => (backendOf(one) === "api" ? "2" : undefined)),
      ),
    ),
  ],
});
