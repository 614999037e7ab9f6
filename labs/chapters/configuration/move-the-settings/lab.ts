import { deploymentManifest, manifestLab } from "../../../authoring/task-lab.ts";
import { field, goal, guard, prints, valuesAt } from "../../../checks/goals.ts";
import type { Lab } from "../../../model/lab.ts";

const SHOP = deploymentManifest("shop", "nginx:1.27");

/** What a new Pod has in the variable after the key of the same name has changed in the object. */
function afterChanging(object: string, section: string, key: string): readonly string[] {
  return [
    `kubectl patch ${object} -p '{"${section}":{"${key}":"changed"}}'`,
    "kubectl rollout restart deployment/shop",
    "sleep 30",
    `kubectl exec deployment/shop -- printenv ${key}`,
  ];
}

export const moveTheSettings: Lab = manifestLab({
  id: "configuration/move-the-settings",
  seed: 411,
  setUp: ["kubectl create secret generic shop-db --from-literal=DB_PASSWORD=blue-whale", "kubectl apply -f shop.yaml"],
  path: "shop.yaml",
  starter: `${SHOP}          env:
            - name: CURRENCY
              value: EUR
            - name: DB_PASSWORD
              value: blue-whale
`,
  goals: [
    goal(
      "currency",
      field("currency/stored", { plural: "configmaps", name: "shop-config" }, "data.CURRENCY", "EUR"),
      prints("currency/read", afterChanging("configmap shop-config", "data", "CURRENCY"), /^changed$/),
    ),
    goal("password", prints("password", afterChanging("secret shop-db", "stringData", "DB_PASSWORD"), /^changed$/), {
      reason: "password/copy",
      place: { plural: "deployments", name: "shop" },
      inObject: copyOfPassword,
    }),
    guard("private", prints("private", ["kubectl get configmaps -o yaml"], /^(?![^]*blue-whale)/)),
  ],
  allowed: ["change Deployment default/shop"],
  solution: `apiVersion: v1
kind: ConfigMap
metadata:
  name: shop-config
data:
  CURRENCY: EUR
---
${SHOP}          envFrom:
            - configMapRef:
                name: shop-config
            - secretRef:
                name: shop-db
`,
});

function copyOfPassword(deployment: unknown): string | undefined {
  return JSON.stringify(valuesAt(deployment, "spec")).includes("blue-whale")
    ? "it still contains the password"
    : undefined;
}
