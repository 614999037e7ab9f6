// The expected bytes and errors are those of kubectl 1.34, yq 4 and jq 1.6.
import { expect, test } from "vitest";
import { boot } from "../boot/boot.ts";
import { exec } from "../commands/command.ts";

/** The bytes 61 ff c3 a9 80 7a: a valid sequence between two invalid ones. */
const DATA = "Yf/DqYB6";
const sources = [{ secret: { name: "a-b" } }, { configMap: { name: "map" } }];
const spec = {
  containers: [{ name: "reader", image: "nginx", volumeMounts: [{ name: "data", mountPath: "/data" }] }],
  volumes: [{ name: "data", projected: { sources } }],
};
const { world } = exec(
  boot({ nodes: [{ name: "worker-1" }] }, { seed: 1 }),
  `sleep 2; echo ${DATA} | base64 -d > bytes
  kubectl create secret generic a-b --from-file=key=bytes
  kubectl create configmap map --from-file=bytes
  kubectl run reader --image=nginx --overrides='${JSON.stringify({ spec })}'
  kubectl wait --for=condition=Ready pod/reader`,
);

test.each([
  "kubectl get secret a-b -o go-template='{{.data.key | base64decode}}'",
  "kubectl exec reader -- cat /data/key",
  "kubectl exec reader -- cat /data/bytes",
  `yq -n '"${DATA}" | @base64d' | tr -d '\\n'`,
])("%s keeps every byte", (line) => {
  expect(exec(world, `${line} | base64`).terminal).toBe(`${DATA}\n`);
});

test("Helm's decoders keep every byte", () => {
  const line = `mkdir -p c/templates; echo '{apiVersion: v2, name: c, version: 1.0.0}' > c/Chart.yaml
    echo 'a: {{ b64dec "${DATA}" | b32enc | b32dec | b64enc }}' > c/templates/a.yaml; helm template c`;
  expect(exec(world, line).terminal).toContain(`a: ${DATA}`);
});

test.each([
  [DATA, "a?é?z"],
  ["YeKCenrAgO2ggHnweg==", "a?zz???y?"],
])("jq replaces the invalid sequences in %s", (data, text) => {
  expect(exec(world, `jq -nj '"${data}" | @base64d'`).terminal).toBe(text.replaceAll("?", "\uFFFD"));
});

test.each([
  [".metadata.name | base64decode", "base64decode: base64 decode failed: illegal base64 data at input byte 1"],
  [".data.no | base64decode", "at <base64decode>: invalid value; expected string"],
  ["base64decode .data", "at <.data>: wrong type for value; expected string; got map[string]interface {}"],
])("{{%s}} fails", (action, error) => {
  expect(exec(world, `kubectl get secret a-b -o go-template='{{${action}}}'`).stderr).toContain(error);
});

test("urlquery escapes every byte", () => {
  const line = `kubectl get secret a-b -o go-template='{{base64decode .data.key | urlquery " ~*"}}'`;
  expect(exec(world, line).terminal).toBe("+~%2Aa%FF%C3%A9%80z");
});
