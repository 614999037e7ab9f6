import { expect, test } from "vitest";
import { drawnAfter } from "../../../../../test/labs/drawn-after.ts";

function splitWith(servers: string): unknown {
  const config = `upstream shop { ${servers} } server { listen 8080; location / { proxy_pass http://shop; } }`;
  const patch = `kubectl patch configmap proxy -p '${JSON.stringify({ data: { "default.conf": config } })}'`;
  return drawnAfter("load-balancing/nginx-upstream", patch, "kubectl delete pod -l app=proxy", "sleep 20");
}

test("a server that should get nothing is drawn once it gets requests", () => {
  expect(splitWith("server large:5678 weight=3; server small:5678; server sorry:5678;")).toMatchObject({
    servers: [
      { name: "large", requests: 6, wanted: 8 },
      { name: "small", isGood: true },
      { name: "sorry", requests: 2, wanted: 0 },
    ],
  });
});

test("the first split that goes wrong is drawn", () => {
  expect(splitWith("server large:5678 weight=4; server small:5678;")).toMatchObject({
    servers: [{ isDown: true }, { isDown: true }, { name: "sorry", requests: 0, isGood: false }],
  });
});

test("a proxy that does not start shows its own error", () => {
  expect(splitWith("server large:5678 weight=4 server small:5678;")).toHaveProperty(
    "error",
    expect.stringContaining("default.conf"),
  );
});

test("the directors are covered until the faulty one has been listed", () => {
  const healthy = drawnAfter("data-center/withdraw-a-route", "ssh worker-1 ip netns exec lb-1 ipvsadm -Ln");
  expect(JSON.stringify(healthy)).toContain("uncoveredBy");
  expect(drawnAfter("data-center/withdraw-a-route", "ssh worker-1 ip netns exec lb-2 ipvsadm -Ln")).toMatchObject({
    servers: [{ cover: undefined }, { cover: undefined, isGood: false }, { address: "10.40.0.13" }],
  });
});

test("a route to a director that is down still takes requests", () => {
  expect(drawnAfter("data-center/withdraw-a-route", "ssh worker-1 birdc -s lb-2.ctl disable uplink")).toMatchObject({
    servers: [{ isDown: true, isGood: false }, { requests: 0 }, { isDown: false }],
  });
});

test("an HTTP error belongs to the server that returns it", () => {
  expect(drawnAfter("load-balancing/haproxy-checks")).toMatchObject({
    servers: [
      { name: "web-1", isFailing: false },
      { name: "web-2", isFailing: true },
    ],
  });
});

test("a proxy's own error is not blamed on a server", () => {
  expect(splitWith("server large:80;")).toMatchObject({ servers: [{ isFailing: false }, { isFailing: false }] });
});

test("a split names the servers whose health the test has changed", () => {
  const remove =
    "kubectl get configmap proxy -o yaml | sed 's/server web-2 web-2:8080//' | kubectl replace -f -; kubectl delete pod -l app=proxy";
  expect(drawnAfter("load-balancing/haproxy-checks", remove, "sleep 20")).toMatchObject({
    servers: [
      { name: "web-1", requests: 4, change: "failed" },
      { name: "web-2", requests: 0, change: "recovered" },
    ],
  });
});
