// What record.ts asks of a real API server, and api-server-files.test.ts of ours: files for encryption at rest and
// auditing, and requests.

export interface Start {
  /** `DIR` stands for the directory of the files. */
  readonly flags: readonly string[];
  readonly files?: Readonly<Record<string, string>>;
}

export interface Request {
  readonly method: "GET" | "POST" | "PUT" | "PATCH" | "DELETE";
  readonly url: string;
  readonly body?: unknown;
  readonly headers?: Readonly<Record<string, string>>;
  /** By default, kubeadm's super-admin. `token` is the last one that was issued. */
  readonly as?: "anonymous" | "token" | "wrong-token";
}

export type ApiServerStep =
  | { readonly start: Start }
  | { readonly request: Request }
  /** Reads the value of an etcd key. */
  | { readonly stored: string }
  /** Gets an object and puts it back unchanged. */
  | { readonly replace: string }
  /** Changes the encryption configuration while the server runs. */
  | { readonly reload: string };

const key = (name: string, letter: string, bytes = 32): string =>
  `{name: ${name}, secret: "${btoa(letter.repeat(bytes))}"}`;
const provider = (kind: string, ...keys: string[]): string => `{${kind}: {keys: [${keys.join(", ")}]}}`;
const IDENTITY = "{identity: {}}";
const CBC = provider("aescbc", key("one", "a"));
const HEAD = "apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\n";
const rule = (resources: string, ...providers: string[]): string =>
  `- {resources: [${resources}], providers: [${providers.join(", ")}]}\n`;
const configuration = (...rules: string[]): string => `${HEAD}resources:\n${rules.join("")}`;
const encrypting = (text: string, ...flags: string[]): Start => ({
  flags: ["--encryption-provider-config=DIR/enc.yaml", ...flags],
  files: { "enc.yaml": text },
});

const POLICY_HEAD = "apiVersion: audit.k8s.io/v1\nkind: Policy\n";
const auditing = (text: string, ...flags: string[]): Start => ({
  flags: ["--audit-policy-file=DIR/policy.yaml", "--audit-log-path=DIR/audit.log", ...flags],
  files: { "policy.yaml": text },
});
const policy = (...rules: string[]): string => `${POLICY_HEAD}rules:\n${rules.map((it) => `- ${it}\n`).join("")}`;
const ALL = policy("{level: Metadata}");

/** Each of these stops the server. */
export const BROKEN: readonly Start[] = [
  { flags: ["--encryption-provider-config=DIR/missing.yaml"] },
  { flags: ["--encryption-provider-config-automatic-reload=true"] },
  encrypting(configuration(rule("secrets", CBC)), "--encryption-provider-config-automatic-reload=maybe"),
  ...[
    "",
    "words\n",
    HEAD,
    `${HEAD}resources:\n- resources: [secrets]\n providers: []\n`,
    `${HEAD}resources: {a: b}\n`,
    "kind: EncryptionConfiguration\n",
    "apiVersion: apiserver.config.k8s.io/v1\n",
    "apiVersion: apiserver.config.k8s.io/v1\nkind: Encryption\n",
    "apiVersion: apiserver.config.k8s.io/v2\nkind: EncryptionConfiguration\n",
    configuration("- {resources: secrets, providers: [{identity: {}}]}\n"),
    configuration("- {resources: [secrets], provider: [{identity: {}}]}\n"),
    configuration(rule("", CBC)),
    configuration(rule("secrets")),
    configuration(rule("secrets", "{}")),
    configuration(rule("secrets", "{identity: null}")),
    configuration(rule("secrets", "{aes: {}}")),
    configuration(rule("secrets", `{identity: {}, aescbc: {keys: [${key("one", "a")}]}}`)),
    configuration(rule("secrets", provider("aescbc"))),
    configuration(rule("secrets", provider("aescbc", "{name: one}"))),
    configuration(rule("secrets", provider("aescbc", key('""', "a")))),
    configuration(rule("secrets", provider("aescbc", key("1", "a")))),
    configuration(rule("secrets", provider("aescbc", "{name: one, secret: <BASE 64 ENCODED SECRET>}"))),
    configuration(rule("secrets", provider("aescbc", key("one", "a", 33)))),
    configuration(rule("secrets", provider("aesgcm", key("one", "a", 8), key("two", "a", 9)))),
    configuration(rule("secrets", provider("secretbox", key("one", "a", 16)))),
    ...[
      "Secrets",
      '"*"',
      '"secrets.*"',
      '"*.*", secrets',
      '"*.", secrets',
      '"*.apps", deployments.apps',
      "secrets, secrets",
      "events.events.k8s.io",
      "ingresses.extensions",
      "serviceipallocations",
    ].map((resources) => configuration(rule(resources, CBC))),
    configuration(rule('"*.*"', CBC), rule("secrets", IDENTITY)),
    configuration(rule('"*."', CBC), rule("secrets", IDENTITY)),
  ].map((text) => encrypting(text)),
  { flags: ["--audit-policy-file=DIR/missing.yaml", "--audit-log-path=DIR/audit.log"] },
  { flags: ["--audit-policy-file=DIR", "--audit-log-path=DIR/audit.log"] },
  { flags: ["--encryption-provider-config=DIR"] },
  ...["format=xml", "maxage=-1", "maxbackup=-1", "maxsize=-1", "maxsize=10M", "mode=fast", "path=DIR"].map((flag) =>
    auditing(ALL, `--audit-log-${flag}`),
  ),
  ...[
    "",
    "words\n",
    POLICY_HEAD,
    "rules: [{level: Metadata}]\n",
    "kind: Policy\nrules: [{level: Metadata}]\n",
    ALL.replace("/v1", "/v1beta1"),
    ALL.replace("Policy", "AuditPolicy"),
    `${POLICY_HEAD}rules:\n- level: Metadata\n verbs: [get]\n`,
    `${ALL}omitStages: [Received]\n`,
    policy("{level: metadata}"),
    policy("{verbs: [get]}"),
    policy("{level: None, verbs: get}"),
    policy("{level: None, omitManagedFields: maybe}"),
    policy("{level: None, resources: [secrets]}"),
    policy("{level: None, resources: {group: apps}}"),
    policy("{level: None, resources: [{group: apps/v1}]}"),
    policy("{level: None, resources: [{resourceNames: [a]}]}"),
    policy("{level: None, nonResourceURLs: [healthz, /a*b]}"),
    policy("{level: None, nonResourceURLs: [/healthz], namespaces: [a]}"),
    policy("{level: All}", "{level: None, omitStages: [Done]}"),
  ].map((text) => auditing(text)),
];

const CORE = "/api/v1/namespaces/default";
const get = (url: string, more: Partial<Request> = {}): ApiServerStep => ({ request: { method: "GET", url, ...more } });
const post = (url: string, body: unknown, more: Partial<Request> = {}): ApiServerStep => ({
  request: { method: "POST", url, body, ...more },
});
const remove = (url: string, body?: unknown): ApiServerStep => ({ request: { method: "DELETE", url, body } });
const patch = (url: string, body: unknown): ApiServerStep => ({
  request: { method: "PATCH", url, body, headers: { "content-type": "application/merge-patch+json" } },
});
const object = (kind: string, name: string, fields: object = {}): object => ({
  kind,
  apiVersion: "v1",
  metadata: { name },
  ...fields,
});
const secret = (name: string): ApiServerStep =>
  post(`${CORE}/secrets`, object("Secret", name, { stringData: { pin: "marmalade" } }));
const stored = (plural: string, name: string): ApiServerStep => ({ stored: `/registry/${plural}/default/${name}` });
const replace = (name: string): ApiServerStep => ({ replace: `${CORE}/secrets/${name}` });
const rewrite = (name: string): readonly ApiServerStep[] => [replace(name), stored("secrets", name), replace(name)];
const secretsWith = (...providers: string[]): ApiServerStep => ({
  start: encrypting(configuration(rule("secrets", ...providers))),
});
const RICH_METADATA = {
  name: "rich",
  generateName: "ri",
  labels: { b: "2", a: "1" },
  annotations: { note: "grüße" },
  finalizers: ["example.com/keep"],
  ownerReferences: [
    { apiVersion: "v1", kind: "Pod", name: "p", uid: "1", controller: true, blockOwnerDeletion: false },
  ],
};
const GCM = provider("aesgcm", key("two", "b", 16));
const BOX = provider("secretbox", key("three", "c"));

const PLAIN: readonly ApiServerStep[] = [
  secret("plain"),
  stored("secrets", "plain"),
  post(`${CORE}/secrets`, { metadata: RICH_METADATA, immutable: true, data: { z: "/wAK", a: "" }, type: "x/y" }),
  remove(`${CORE}/secrets/rich`),
  stored("secrets", "rich"),
  patch(`${CORE}/secrets/rich`, { metadata: { finalizers: null } }),
  post(`${CORE}/configmaps`, {
    metadata: RICH_METADATA,
    immutable: false,
    data: { k: "é\n" },
    binaryData: { b: "/wA=" },
  }),
  stored("configmaps", "rich"),
  replace("plain"),
];

export const ENCRYPTION: readonly ApiServerStep[] = [
  ...PLAIN,
  {
    start: encrypting(
      configuration(rule("secrets", CBC, IDENTITY), rule("configmaps", IDENTITY), rule('"*."', BOX, IDENTITY)),
      "--encryption-provider-config-automatic-reload=true",
    ),
  },
  secret("cbc"),
  stored("secrets", "cbc"),
  stored("secrets", "plain"),
  get(`${CORE}/secrets/cbc`),
  replace("cbc"),
  ...rewrite("plain"),
  post(`${CORE}/configmaps`, object("ConfigMap", "exempt")),
  stored("configmaps", "exempt"),
  post(
    `${CORE}/podtemplates`,
    object("PodTemplate", "t", { template: { spec: { containers: [{ name: "a", image: "a" }] } } }),
  ),
  stored("podtemplates", "t"),
  remove(`${CORE}/podtemplates/t`),
  get("/readyz?verbose"),
  {
    reload: configuration(
      rule("secrets", provider("aescbc", key("new", "n"), key("one", "a"))),
      rule('"*."', IDENTITY, BOX),
    ),
  },
  patch(`${CORE}/secrets/plain`, {}),
  stored("secrets", "plain"),
  { reload: "words\n" },
  secret("kept"),
  stored("secrets", "kept"),
  remove(`${CORE}/secrets/kept`),
  {
    reload: configuration(
      rule("secrets", GCM, provider("aescbc", key("new", "n"), key("one", "a"))),
      rule('"*."', IDENTITY, BOX),
    ),
  },
  secret("gcm"),
  stored("secrets", "gcm"),
  { reload: configuration(rule("secrets", BOX, provider("aescbc", key("new", "n"))), rule('"*."', IDENTITY, BOX)) },
  secret("box"),
  get(`${CORE}/secrets/gcm`),
  get(`${CORE}/secrets`),
  {
    reload: configuration(rule("secrets", IDENTITY, provider("aescbc", key("new", "n"))), rule('"*."', IDENTITY, BOX)),
  },
  ...rewrite("plain"),
  // Every key is lost.
  { start: encrypting(configuration(rule('"*."', IDENTITY, provider("secretbox", key("three", "c"))))) },
  ...["cbc", "plain", "none"].map((name) => get(`${CORE}/secrets/${name}`)),
  get(`${CORE}/secrets?limit=500`),
  get(`${CORE}/secrets`),
  get(`${CORE}/secrets?resourceVersion=0`),
  get(`${CORE}/secrets?limit=500&resourceVersion=0`),
  get(`${CORE}/secrets?limit=500&resourceVersion=0&fieldSelector=metadata.name%3Dplain`),
  get(`${CORE}/secrets?limit=500&fieldSelector=metadata.name%3Dplain`),
  get(`${CORE}/secrets?limit=500&fieldSelector=metadata.name%3Dcbc`),
  get(`${CORE}/secrets?limit=500&labelSelector=a%3Db`),
  get("/api/v1/namespaces/kube-public/secrets?limit=500"),
  get("/api/v1/secrets?limit=500"),
  get(`${CORE}/secrets?watch=true&timeoutSeconds=1`),
  secret("cbc"),
  secret("later"),
  patch(`${CORE}/secrets/cbc`, {}),
  remove(`${CORE}/secrets/cbc`),
  remove(`${CORE}/secrets`),
  get("/readyz?verbose"),
  get("/readyz/informer-sync"),
  get("/livez"),
  get("/healthz"),
  // Keys of the right names, with other secrets.
  secretsWith(
    provider("aescbc", key("one", "x")),
    provider("aesgcm", key("two", "x")),
    provider("secretbox", key("three", "x")),
  ),
  ...["cbc", "gcm", "box", "plain"].map((name) => get(`${CORE}/secrets/${name}`)),
  get(`${CORE}/secrets?limit=500`),
  secretsWith(provider("aescbc", key("other", "a")), IDENTITY),
  ...["cbc", "gcm"].map((name) => get(`${CORE}/secrets/${name}`)),
  { start: { flags: [] } },
  get(`${CORE}/secrets/cbc`),
  get(`${CORE}/secrets?limit=500`),
];

const AUDIT_POLICY = `${policy(
  '{level: None, users: ["system:apiserver"]}',
  "{level: None, verbs: [list], resources: [{resources: [configmaps]}]}",
  '{level: None, nonResourceURLs: ["/livez*", /readyz]}',
  "{level: Request, resources: [{resources: [configmaps], resourceNames: [named]}], omitStages: [RequestReceived]}",
  "{level: RequestResponse, resources: [{resources: [configmaps]}], namespaces: [default], omitManagedFields: false}",
  '{level: RequestResponse, resources: [{resources: [secrets, "*/status", "pods/*"]}], omitStages: [RequestReceived]}',
  '{level: Request, namespaces: [""], resources: [{group: rbac.authorization.k8s.io}], omitStages: [RequestReceived]}',
  '{level: Metadata, userGroups: ["system:serviceaccounts"], omitStages: [RequestReceived], unknown: 1}',
  "{level: Metadata}",
)}omitManagedFields: true\n`;

export const AUDIT: readonly ApiServerStep[] = [
  { start: auditing(AUDIT_POLICY) },
  get("/version"),
  get("/livez/ping"),
  get("/api/v1/namespaces/default"),
  get("/nothing"),
  post(`${CORE}/configmaps?fieldManager=me`, object("ConfigMap", "named", { data: { a: "<b>" } })),
  post(`${CORE}/configmaps`, object("ConfigMap", "named")),
  post(`${CORE}/configmaps`, object("ConfigMap", "Bad")),
  get(`${CORE}/configmaps`),
  get(`${CORE}/configmaps/none`),
  patch(`${CORE}/configmaps/named`, { data: { a: "c" } }),
  { replace: `${CORE}/configmaps/named` },
  remove(`${CORE}/configmaps/named`, { propagationPolicy: "Background" }),
  secret("seen"),
  get(`${CORE}/secrets/seen`),
  get(`${CORE}/secrets?fieldSelector=metadata.name%3Dseen&limit=500`),
  remove(`${CORE}/secrets/seen`),
  get(`${CORE}/services?watch=true&timeoutSeconds=1&labelSelector=a%3Db`),
  get(`${CORE}/secrets`, { as: "anonymous" }),
  get("/version", { as: "anonymous" }),
  get(`${CORE}/services`, { as: "wrong-token" }),
  post(`${CORE}/secrets`, object("Secret", "no"), {
    headers: { "impersonate-user": "jane", "impersonate-group": "dev" },
  }),
  post(`${CORE}/serviceaccounts`, object("ServiceAccount", "robot")),
  post("/apis/rbac.authorization.k8s.io/v1/clusterrolebindings", {
    kind: "ClusterRoleBinding",
    apiVersion: "rbac.authorization.k8s.io/v1",
    metadata: { name: "robot" },
    subjects: [{ kind: "ServiceAccount", name: "robot", namespace: "default" }],
    roleRef: { apiGroup: "rbac.authorization.k8s.io", kind: "ClusterRole", name: "system:node-proxier" },
  }),
  post(`${CORE}/serviceaccounts/robot/token`, { spec: {} }),
  get(`${CORE}/services`, { as: "token" }),
  get(`${CORE}/services?watch=true`, { as: "anonymous" }),
  get(`${CORE}/services`, { as: "token", headers: { "impersonate-user": "jane" } }),
  get(`${CORE}/pods/none/exec?command=ls&command=-l&stdout=true`),
  get(`${CORE}/pods/none/log`),
  get(`${CORE}/pods/none`),
  get("/apis/apps/v1/namespaces/default/deployments/none/status"),
  get("/apis/apps/v1/namespaces/default/deployments/none/scale", { headers: { "x-forwarded-for": "192.0.2.7" } }),
  post("/api/v1/namespaces", object("Namespace", "made")),
  post(`${CORE}/services?dryRun=All`, { metadata: { name: "s" }, spec: { clusterIP: "None" } }),
  {
    start: auditing(
      policy('{level: None, users: ["system:apiserver"]}', "{level: Metadata}"),
      "--audit-log-format=legacy",
    ),
  },
  get(`${CORE}/secrets/none`, { headers: { "impersonate-user": "jane" } }),
  get("/version"),
];
