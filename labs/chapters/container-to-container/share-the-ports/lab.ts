import { podOn } from "../../../authoring/node-commands.ts";
import { manifestLab } from "../../../authoring/task-lab.ts";
import { type Condition, field, goal, prints, rolledOut } from "../../../checks/goals.ts";
import type { Lab } from "../../../model/lab.ts";

const STARTER = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 1
  selector:
    matchLabels:
      app: shop
  template:
    metadata:
      labels:
        app: shop
    spec:
      containers:
        - name: app
          image: hashicorp/http-echo:1.0
          args: ["-text=welcome", "-listen=:8080"]
        - name: metrics
          image: hashicorp/http-echo:1.0
          args: ["-text=orders 7", "-listen=:8080"]
        - name: warmer
          image: busybox:1.37
          command: ["sh", "-c", "while true; do wget -qO- -T 2 $URL; sleep 20; done"]
          env:
            - name: URL
              value: http://app:8080
`;

const SHOP = { group: "apps", plural: "deployments", namespace: "default", name: "shop" };

/** A request from another Pod to a port of the shop's Pod. */
function serves(reason: string, port: number, text: RegExp): Condition {
  const ip = "$(kubectl get pod -l app=shop -o jsonpath='{.items[0].status.podIP}')";
  return prints(reason, [`kubectl exec client -- wget -qO- -T 2 ${ip}:${port}`], text);
}

export const shareThePorts: Lab = manifestLab({
  id: "container-to-container/share-the-ports",
  seed: 2804,
  setUp: [podOn("worker-2", "client")],
  path: "shop.yaml",
  starter: STARTER,
  solution: STARTER.replace('7", "-listen=:8080', '7", "-listen=:9100').replace("//app:", "//localhost:"),
  goals: [
    goal(
      "ports",
      serves("ports", 8080, /^welcome$/),
      serves("ports", 9100, /^orders 7$/),
      rolledOut("ports/ready", "shop"),
    ),
    goal(
      "warmer",
      field(
        "warmer",
        SHOP,
        "spec.template.spec.containers.*.env.*.value",
        /^(?:http:\/\/)?(?:localhost|127\.0\.0\.1):8080\/?$/,
      ),
      prints("warmer/log", ["kubectl logs deployment/shop -c warmer --tail=1"], /^welcome$/),
    ),
  ],
  mustKeep: [
    "Deployment default/shop spec.replicas spec.template.spec.hostNetwork spec.template.spec.containers.*.image spec.template.spec.containers.*.command",
  ],
  allowed: [],
});
