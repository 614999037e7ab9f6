// Helm against a recording of the real one (helm/record.ts), and where the simulation ends.
import { gzipSync } from "node:zlib";
import { advance, boot, exec, freeCluster, notSimulatedSince, writeFile } from "@workbook/engine";
import { expect, test } from "vitest";
import { unpackChart } from "../../../engine/clients/helm/archive.ts";
import { bcrypt } from "../../../engine/clients/helm/functions/bcrypt.ts";
import { manifestOf } from "../../../engine/clients/helm/manifests.ts";
import { textOfBytes } from "../../../engine/foundations/formats/encoding/utf8.ts";
import { replay } from "./replay.ts";
import schemaErrors from "./schemas.json" with { type: "json" };

test("every recorded command prints what the real Helm printed", () => {
  const results = replay();
  expect(results.length).toBeGreaterThan(200);
  for (const { command, real, ours } of results) expect.soft(ours, command).toBe(real);
});

const start = exec(advance(boot(freeCluster(2), { seed: 1 }), { for: 10_000 }), "helm create app").world;

test("the starter chart serves a page, and its release Secret is gzip in base64", () => {
  const { world, stdout } = exec(start, "helm install app ./app --wait && helm test app --logs");
  expect(stdout).toContain("Welcome to nginx!");
  const stored = exec(world, "kubectl get secret sh.helm.release.v1.app.v1 -o jsonpath={.data.release} | base64 -d");
  expect(stored.stdout).toMatch(/^H4sI/);
});

test("random values differ between runs, and are the same in a fork", () => {
  const world = writeFile(start, "/home/learner/app/templates/a.yaml", "a: {{ randAlphaNum 16 }}");
  const render = (line: string) => exec(world, `${line}helm template app -s templates/a.yaml`).stdout;
  expect(render("")).toBe(render(""));
  expect(render("sleep 1; ")).not.toBe(render(""));
});

test("a generated certificate is signed by its authority, and belongs to its key", () => {
  const template = `{{ $ca := genCA "shop" 30 }}{{ $web := genSignedCert "web" nil (list "web.shop") 30 $ca }}
{{ dict "ca" $ca.Cert "crt" $web.Cert "key" $web.Key | toYaml }}`;
  const world = writeFile(start, "/home/learner/app/templates/a.yaml", template);
  const { stdout } = exec(
    world,
    `helm template app -s templates/a.yaml > out; for part in ca crt key; do yq .$part out > $part.pem; done
    openssl verify -CAfile ca.pem crt.pem; openssl x509 -in crt.pem -noout -ext subjectAltName
    kubectl create secret tls web --cert crt.pem --key key.pem`,
  );
  expect(stdout).toMatch(/^crt.pem: OK\n.*\n +DNS:web.shop\nsecret\/web created\n$/);
});

test("bcrypt gives the hash that crypt(3) gives", () => {
  const salt = Array.from({ length: 16 }, () => 0);
  expect(bcrypt("pw", salt)).toBe("$2a$10$......................W9yrZDsf1jflPS0UqZ9eogDs5A6Y38G"); // cspell:disable-line
});

const CHART_FILE = "apiVersion: v2\nname: app\nversion: 1.0.0\n";

function templateOf(files: Readonly<Record<string, string>>) {
  const world = Object.entries({ "Chart.yaml": CHART_FILE, ...files }).reduce(
    (before, [path, text]) => writeFile(before, `/home/learner/other/${path}`, text),
    start,
  );
  return exec(world, "helm template other");
}

test.each(Object.entries(schemaErrors))("the schema %s gets the real Helm's answer in each draft", (schema, errors) => {
  for (const [draft, error] of Object.entries(errors))
    expect
      .soft(templateOf({ "values.schema.json": `{"$schema":"${draft}",${schema.slice(1)}` }).stderr, draft)
      .toBe(error);
});

test("uniqueItems finds a repetition in a long list", () => {
  const values = JSON.stringify({ a: Array.from({ length: 10_001 }, (_, at) => ({ k: at % 10_000 })) });
  const schema = '{"properties":{"a":{"uniqueItems":true}}}';
  expect(templateOf({ "values.yaml": values, "values.schema.json": schema }).stderr).toContain(
    "items at 0 and 10000 are equal",
  );
});

test("aliases that multiply at each level meet a limit", () => {
  const aliases = Array.from({ length: 12 }, (_, at) => ({ name: "app", version: "1.0.0", alias: `a${at}` }));
  const files = Array.from({ length: 8 }, (_, depth): [string, string] => [
    `${"charts/app/".repeat(depth)}Chart.yaml`,
    `${CHART_FILE}dependencies: ${JSON.stringify(depth === 7 ? [] : aliases)}`,
  ]);
  expect(templateOf(Object.fromEntries(files)).stderr).toContain("not simulated: a chart with more than 500 subcharts");
});

test("a schema from the internet is not fetched, and a warning says so", () => {
  const schema = '{"properties": {"image": {"$ref": "https://example.com/image.json"}}}';
  const { exitCode, stderr } = exec(
    writeFile(start, "/home/learner/app/values.schema.json", schema),
    "helm template app",
  );
  expect(exitCode).toBe(0);
  expect(stderr).toContain("not simulated: schemas from the internet");
});

test("an archive that unpacks to more than its budget is refused", () => {
  const archive = textOfBytes(gzipSync(new Uint8Array(100_000)));
  expect(() => unpackChart(archive, { bytes: 99_999 })).toThrow("charts that unpack to more than");
});

test("a template with a definition of more than a mebibyte renders", () => {
  const source = `kind: CustomResourceDefinition\nspec:\n${"  a: b\n".repeat(160_000)}metadata: {name: big}\n`;
  expect(manifestOf("a.yaml", source).object).toMatchObject({ metadata: { name: "big" } });
});

test.each([
  ["helm repo add bitnami https://charts.bitnami.com/bitnami", "charts from the internet"],
  ["helm install a oci://registry.example/chart", "charts from the internet"],
  ["helm install a ./app --post-renderer x", "the flag --post-renderer"],
  ["helm search hub nginx", "helm search hub"],
  [
    `echo '${'{"not":'.repeat(200)}{}${"}".repeat(200)}' > app/values.schema.json; helm lint app`,
    "nested more than 100 deep",
  ],
  [`echo '{"$ref": "#"}' > app/values.schema.json; helm template app`, "references loop"],
  [`echo '{{ encryptAES "a" "b" }}' > app/templates/a.yaml; helm template app`, "the template function encryptAES"],
  ["echo '{{ mul 9007199254740991 1025 }}' > app/templates/a.yaml; helm template app", "integers as large as"],
  [
    `echo '{{ $a := dict }}{{ $_ := set $a "a" $a }}{{ $a }}' > app/templates/a.yaml; helm template app`,
    "contain itself",
  ],
  [
    `echo '{{ define "a" }}{{ include "a" . }}{{ end }}{{ include "a" . }}' > app/templates/a.yaml; helm template app`,
    "nested",
  ],
  ["echo '{{ range 9999 }}{{ range 9999 }}{{ end }}{{ end }}' > app/templates/a.yaml; helm template app", "steps"],
  [
    `echo '{{ $a := "a" }}{{ range 99 }}{{ $a = print $a $a }}{{ end }}' > app/templates/a.yaml; helm template app`,
    "steps",
  ],
  [
    `echo '{{ $a := dict }}{{ $_ := set $a "a" $a }}{{ toYaml $a }}' > app/templates/a.yaml; helm template app`,
    "contain itself",
  ],
])("%s is not simulated", (line, what) => {
  const { exitCode, world } = exec(start, line);
  expect(exitCode).toBe(1);
  expect(notSimulatedSince(start, world)).toMatchObject([{ what: expect.stringContaining(what) }]);
});
