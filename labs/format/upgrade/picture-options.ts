// Converts the options with which a picture hid details before it could have `facts`. No drawing knows them.
import type { LabPicture, PictureFact } from "../../model/lab-picture.ts";
import type { FileTexts } from "../../model/project.ts";
import type { LabSpec } from "../spec.ts";
import { PICTURE_FORMATS } from "../pictures/formats.ts";

/**
 * The type of each. A value of another type stays, for the validation to refuse. `rehearsals` and `thenAfter` are only
 * removed, because a picture draws a failed condition's `after` by itself.
 */
const OLDER_OPTIONS: Readonly<Record<string, string>> = {
  diagnosis: "boolean",
  isHidden: "boolean",
  hiddenAtFirst: "boolean",
  look: "string",
  otherLooks: "string",
  findings: "object",
  rehearsals: "object",
  thenAfter: "object",
};

/** The lists whose entries had such options too. */
const LISTS = ["apps", "parts", "trials", "settings"];

/** The fields that the conversion reads, of a picture or of an entry in one of its lists. */
interface Written {
  readonly name?: string;
  readonly namespace?: string;
  readonly kind?: string;
  readonly command?: string;
  readonly flag?: string;
  readonly request?: string;
  readonly permissions?: unknown;
  readonly history?: string;
  readonly hiddenUntil?: string;
  readonly owners?: boolean;
  readonly call?: { readonly label: string };
  readonly server?: { readonly name: string };
  readonly apps?: readonly Written[];
  readonly parts?: readonly Written[];
  readonly trials?: readonly Written[];
  readonly settings?: readonly Written[];
  readonly diagnosis?: boolean;
  readonly look?: string;
  readonly otherLooks?: string;
  readonly findings?: unknown;
  readonly isHidden?: boolean;
  readonly hiddenAtFirst?: boolean;
}

/** The lab as it is validated. Its picture may still be malformed. */
export function withoutOlderOptions(spec: LabSpec): LabSpec {
  const { picture } = spec;
  // In `packets`, `diagnosis` is a current option.
  if (typeof picture !== "object" || picture.view === "packets" || !Object.hasOwn(PICTURE_FORMATS, picture.view))
    return spec;
  return { ...spec, picture: withCurrentOptions(picture) as LabPicture };
}

/** A trial's `findings` explain why it goes wrong, as `why` does. */
function withCurrentOptions(options: unknown): unknown {
  if (typeof options !== "object" || options === null || Array.isArray(options)) return options;
  const { findings } = options as Written;
  const commands = Array.isArray(findings) ? findings.flatMap((one: Written | null) => one?.command ?? []) : [];
  const current = Object.entries(options)
    .filter(([name, value]) => OLDER_OPTIONS[name] !== typeof value)
    .map(([name, value]: [string, unknown]) =>
      LISTS.includes(name) && Array.isArray(value) ? [name, value.map(withCurrentOptions)] : [name, value],
    );
  return { ...(commands.length > 0 && { why: commands.join("; ") }), ...Object.fromEntries(current) };
}

/** Adds to a valid picture the facts that its older options stand for. They have no sentences, so the lab's texts must be validated first. */
export function withFactsOfOlderOptions(
  picture: LabPicture,
  written: LabSpec["picture"],
  start: FileTexts,
): LabPicture {
  if (picture.facts !== undefined || typeof written !== "object" || !Object.hasOwn(FACTS, picture.view)) return picture;
  const facts = (FACTS[picture.view]?.(written as Written, start) ?? []).flatMap((one) => one || []);
  return facts.length === 0 ? picture : { ...picture, facts: Object.fromEntries(facts.entries()) };
}

type Facts = readonly (PictureFact | false | undefined)[];

const READ_API_SERVER = "ssh control-plane cat /etc/kubernetes/manifests/kube-apiserver.yaml";
const WEBHOOKS = "validatingwebhookconfigurations";

const FACTS: Readonly<Record<string, (options: Written, start: FileTexts) => Facts>> = {
  apps: ({ apps = [], diagnosis, owners, call, history }) => [
    ...apps.flatMap((app) => {
      const { name = "" } = app;
      const look = kubectl("describe all", app);
      return [
        app.diagnosis && fact(`app ${name}`, look, "*", name),
        owners && fact(`owner ${name}`, look, "*", ["Annotations", "MINPODS", "deployed", "Kustomization"]),
        diagnosis && fact([`cause ${name}`, "part image"], kubectl("get events", app), ["events", "log"]),
        ...factsOfParts(app, diagnosis),
      ];
    }),
    diagnosis && call && fact("call", call.label),
    diagnosis && history !== undefined && fact("revision", history, ["replicasets", "secrets"]),
  ],
  capacity: ({ diagnosis }) => [
    diagnosis && fact("shelves", "kubectl describe nodes", "*", ["Insufficient", "Requests"]),
  ],
  gitops: (options) => [
    options.diagnosis && fact("refusal", "flux get kustomizations -A", "*", "dry-run failed"),
    options.diagnosis && fact("build", kubectl("describe pods", options), "*", "sha256"),
  ],
  nodes: ({ apps = [], diagnosis }) => [
    diagnosis && fact("node", "kubectl describe nodes", "nodes", "taints"),
    ...apps.map((app) => app.diagnosis && fact(`app ${app.name}`, "kubectl get pods -o wide", "pods", "node")),
  ],
  overload: ({ diagnosis, server }) => [diagnosis && fact("server", "kubectl get pods -A", "*", server?.name)],
  requests: ({ apps = [], diagnosis }, start) => [
    ...apps.flatMap((app) => factsOfParts(app, diagnosis)),
    ...(diagnosis === true ? factsOfPaths(apps[0] ?? {}, start) : []),
  ],
  trials: ({ trials = [], diagnosis, hiddenUntil }) =>
    trials.map((trial, index) => {
      const isHidden = diagnosis === true || trial.findings || (hiddenUntil && (trial.look ?? trial.otherLooks));
      return Boolean(isHidden) && factOfTrial(trial, `trial ${index + 1}`);
    }),
  upgrade: ({ settings = [] }) =>
    settings.map(({ flag, isHidden }) => isHidden && fact(`setting ${flag}`, READ_API_SERVER, "control-plane")),
  volumes: (options) => [options.hiddenAtFirst && fact("claims", kubectl("get pvc", options), "persistentvolume*")],
  webhooks: ({ diagnosis }) => [
    diagnosis && fact("webhooks", `kubectl describe ${WEBHOOKS}`, WEBHOOKS, "failure*policy"),
  ],
};

function factsOfParts({ name: app, parts = [] }: Written, hidesValues = false): Facts {
  return parts.map(({ kind, name = kind, command, look = command, diagnosis }) => {
    if (look === undefined) return diagnosis && fact(`part ${name}`, `kubectl logs ${app}`, ["exec", "proxy", "log"]);
    return (diagnosis || hidesValues) && fact(`${diagnosis ? "part" : "value"} ${name}`, look);
  });
}

function factsOfPaths(app: Written, start: FileTexts): Facts {
  const editsService = Object.values(start).some((text) => /^kind: Service$/m.test(text));
  const routers = `${kubectl("describe ingresses", app)}; ${kubectl("describe httproutes", app)} 2> /dev/null`;
  return [
    fact(["rules", "class"], routers, ["ingresses", "httproutes"], "path"),
    !editsService && fact("service", kubectl("describe services", app), "services", ["selector", "targetPort"]),
    fact("labels", kubectl("get pods --show-labels", app), ["pods", "deployments"], "labels"),
    fact("sockets", kubectl("describe pods", app), ["pods", "deployments"], ["port", "ports", "listen*"]),
    fact("policy", kubectl("describe networkpolicies", app), "networkpolicies", "podSelector"),
  ];
}

function factOfTrial({ command, request, permissions, look = command }: Written, place: string): PictureFact {
  if (look !== undefined) return fact(place, look);
  return (request ?? permissions) === undefined
    ? fact(place, "kubectl describe networkpolicies -A", "networkpolicies")
    : fact(place, "kubectl get rolebindings,clusterrolebindings -A -o wide", ["rbac", "selfsubjectrulesreviews"]);
}

type Phrases = PictureFact["value"];

/** Without a source, only its own command shows it. Without a value, it always holds. */
function fact(hides: Phrases, look: string, source: Phrases = look, value: Phrases = []): PictureFact {
  return { hides: [hides].flat(), look, source, value };
}

function kubectl(words: string, { namespace = "default" }: Written): string {
  return namespace === "default" ? `kubectl ${words}` : `kubectl ${words} -n ${namespace}`;
}
