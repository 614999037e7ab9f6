import { advance, boot, exec, type World } from "@workbook/engine";
import type { Experiments } from "../../model/experiment.ts";
import { afterCommands, SECOND, applyAndWait } from "../../authoring/small-world.ts";
import { viaIngress, OFFICE, statusFor, valueAt } from "./cluster.ts";

/** Experiments that verify this chapter's quiz answers and misconceptions. */

const SHOP = [
  "kubectl create deployment shop --image=nginx:1.27",
  "kubectl expose deployment shop --port=80 --type=NodePort",
  "kubectl run client --image=curlimages/curl:8.16.0 --command -- sleep 100000",
];
const INGRESS = "kubectl create ingress shop --class=workbook --rule='shop.example/*=shop:80'";

function withShop(...commands: readonly string[]): World {
  return advance(afterCommands(boot(OFFICE, { seed: 36 }), ...SHOP, ...commands), { for: 15 * SECOND });
}

function clusterIp(): string {
  const world = withShop();
  const status = statusFor(world, "office", `http://${valueAt(world, "service shop", "{.spec.clusterIP}")}`);
  return status === 200 ? "answer" : "silence";
}

function nodePort(): string {
  const world = withShop();
  const url = `http://192.168.64.3:${valueAt(world, "service shop", "{.spec.ports[0].nodePort}")}`;
  const [office, home] = (["office", "internet"] as const).map((origin) => statusFor(world, origin, url) === 200);
  if (home === true) return "everybody";
  return office === true ? "office" : "nobody";
}

/** An Ingress to a server that speaks no HTTP. */
function ingressToTcpServer(): string {
  const world = withShop(
    "kubectl run game --image=workbook.example/tcp-server:1.0 --port=9000 --expose",
    "kubectl create ingress game --class=workbook --rule='game.example/*=game:9000'",
  );
  const { stdout } = exec(world, `curl -s -m 90 -o /dev/null -w '%{http_code}' ${viaIngress("game.example")}`);
  return stdout === "200" ? "works" : "fails";
}

function noController(): string {
  const world = withShop(INGRESS.replace("--class=workbook", "--class=nginx"));
  return valueAt(world, "ingress shop", "{.status.loadBalancer.ingress[0].ip}") === "" ? "no-address" : "address";
}

function policy(from: string): string {
  return `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: shop }
spec:
  podSelector: { matchLabels: { app: shop } }
  ingress: [{ from: [{ podSelector: ${from} }] }]
`;
}

function policyBlocksController(): string {
  const world = applyAndWait(withShop(INGRESS), policy("{}"));
  return exec(world, `curl -s -m 40 -o /dev/null -w '%{http_code}' ${viaIngress("shop.example")}`).stdout;
}

/** Checks whether `kubectl port-forward` creates a Service or an Ingress. */
function portForward(): string {
  const world = withShop();
  const objects = (now: World): string => exec(now, "kubectl get services,ingresses -A -o name").stdout;
  const open = advance(exec(world, "kubectl port-forward deployment/shop 8080:80 &").world, { for: SECOND });
  const isOpen = exec(open, "curl -s localhost:8080").stdout.includes("nginx");
  return isOpen && objects(open) === objects(world) ? "nothing" : "service";
}

/** The shop listens on port 80 alone, without a certificate; the Ingress has a Secret. */
function tlsTermination(): string {
  const setup = [
    "openssl req -x509 -newkey rsa:2048 -nodes -keyout tls.key -out tls.crt -subj /CN=shop.example -addext subjectAltName=DNS:shop.example",
    "kubectl create secret tls shop --cert=tls.crt --key=tls.key",
    INGRESS.replace(":80'", ":80,tls=shop'"),
  ];
  const { stdout } = exec(
    withShop(...setup),
    "curl -sk -m 2 --resolve shop.example:443:203.0.113.10 https://shop.example",
  );
  return stdout.includes("nginx") ? "controller" : "app";
}

export const experiments: Experiments = {
  "in-and-out-cluster-ip": clusterIp,
  "in-and-out-node-port": nodePort,
  "in-and-out-own-protocol": ingressToTcpServer,
  "in-and-out-no-controller": noController,
  "in-and-out-closed-controller": policyBlocksController,
  "in-and-out-forward": portForward,
  "in-and-out-tls": tlsTermination,
};
