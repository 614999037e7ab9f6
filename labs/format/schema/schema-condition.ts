// The schema of a condition, which checks, diagnoses and the trials of a picture share.
import type { Schema } from "./json-schema.ts";
import { ANY, byName, choice, either, flag, integer, labels, list, mapping, matching, name } from "./schema-parts.ts";
import { number, text, texts } from "./schema-parts.ts";
import { shopLimits } from "./schema-shop.ts";
import * as base from "./schema-base.ts";

/** The fields of a mapping, without the dropped ones. */
export function fieldsOf({ properties = {} }: Schema, ...dropped: readonly string[]): Record<string, Schema> {
  return Object.fromEntries(Object.entries(properties).filter(([field]) => !dropped.includes(field)));
}

export const MESSAGE: Schema = matching("The id of a message in text/en.yaml.", "^\\S+$", "replicas/ready");
export const PATTERN = "A JavaScript regular expression, which may begin with flags such as (?m).";
export const commandList = (description: string): Schema => list(description, base.COMMAND);

const scalar = [{ type: "string" }, { type: "number" }] as const;
const caseValues = [...scalar, list("Items that replace a list item which is only the placeholder.", ANY)];
export const each: Schema = either(
  "Repeats this for each case, with <<id>> and the case's <<NAME>> replaced.",
  list("The ids of the cases.", either("An id.", ...scalar), 1),
  byName(
    "The cases by id.",
    either(
      "The case's <<value>>, or its values by name.",
      ...caseValues,
      byName("Values.", either("A value.", ...caseValues)),
    ),
  ),
);

const permissions = list(
  "Sets of permissions. A field that is left out matches everything.",
  mapping("A set.", [], {
    subjects: texts("User NAME or Group NAME."),
    namespace: text("The namespace."),
    verbs: texts("Verbs."),
    groups: list("API groups.", { type: "string" }),
    resources: texts("Resources."),
  }),
);

const peers = list(
  "Addresses, or Pods that need not exist.",
  either(
    "A peer.",
    text("An address, a CIDR, or * for every Pod."),
    mapping("A Pod.", ["namespace", "labels"], { namespace: text("Its namespace."), labels: labels("Its labels.") }),
  ),
  1,
);
const ENDPOINT = "NAMESPACE/POD or a node";
const QUANTITY = "^\\d+(\\.\\d+)?([mkMGT]|[KMGT]i)?$";
const PORT = integer("A TCP port.", 1, 65_535);

export const condition: Schema = mapping("One thing to look at.", [], {
  ...fieldsOf(base.condition),
  each,
  message: { ...MESSAGE, description: "The message for a failure. Defaults to the check's id." },
  field: text("With object: a path such as spec.containers.*.image. Every value there must pass the test."),
  equals: either("With field: the value.", text("A text."), number("A number."), flag("A boolean.")),
  image: matching("With field: an image of Docker Hub's library, in any patch release.", "^[^:]+:[^:]+$", "nginx:1.27"),
  matches: text(`With field, command or serves: what the value or the output must match. ${PATTERN}`),
  permissions: mapping("An upper bound for what the answer's RBAC objects grant.", [], {
    of: texts("Whose permissions are limited. Defaults to everyone's."),
    only: permissions,
    never: permissions,
  }),
  connection: mapping("A TCP connection, which must open.", ["from", "to", "port"], {
    from: text(`${ENDPOINT}.`),
    to: text(`${ENDPOINT}, an address or a name.`),
    port: PORT,
  }),
  ping: mapping("A ping, which must reach its destination and get the reply from there.", ["from", "to"], {
    from: text(`${ENDPOINT}. NODE:NAME is a network namespace.`),
    to: text(`${ENDPOINT}, or NODE:NAME.`),
    address: text("The address to ping. A Pod does not need one."),
    routers: integer("How many routers it passes in each direction.", 0, 63),
    without: list("What it must not use.", choice("Address translation, or a tunnel.", ["nat", "vxlan"])),
  }),
  policies: mapping("What the NetworkPolicies allow from every source to every destination.", ["from", "to"], {
    from: peers,
    to: peers,
    without: { ...peers, description: "The addresses and Pods that a CIDR or * leaves out." },
    open: either(
      "What must be open. Without it, every port must be closed.",
      integer("A port.", 1, 65_535),
      choice("Every TCP and UDP port.", ["all"]),
    ),
    protocol: choice("The protocol of the open port. Defaults to TCP.", ["TCP", "UDP"]),
    except: texts("Ports that may be open nevertheless, such as UDP port 53."),
  }),
  fails: flag("With command or connection: it must fail."),
  namespace: matching("Defaults to default. With objects or holds, * is every one.", "^([a-z0-9-]{1,63}|\\*)$", "shop"),
  cel: text("A CEL expression that must be true. With object, it has object, and json for the same as text."),
  holds: text(
    "A CEL expression that must be true, over cluster.TYPE, ready.APP, traffic.CLIENT, events, commands and last.",
  ),
  read: name("The entry of reads that one of the learner's commands must have made."),
  phrase: text("With cel or holds: the entry under phrases that is shown as the observed value."),
  shop: shopLimits,
  serves: name("The first Pod with this label app must respond over HTTP, on $PORT or 8080."),
  endpoints: mapping("A Service must lead only to Pods of the Deployment of the same name.", ["service", "pods"], {
    service: name("Its name."),
    pods: integer("The number of Pods.", 1, 300),
  }),
  unexposed: name("No Service may lead from outside the cluster to the Pods with this label app."),
  amount: mapping(
    "Every Pod of an application must have this request or limit, in its containers or at Pod level.",
    ["app", "of"],
    {
      app: name("The Pods' label app."),
      of: choice("The amount.", ["requests.cpu", "requests.memory", "limits.cpu", "limits.memory"]),
      min: matching("The smallest quantity allowed.", QUANTITY, "128Mi"),
      max: matching("The largest quantity allowed.", QUANTITY, "128Mi"),
    },
  ),
  noApiToken: name("The newest Pod with this label app must get no token for the API server."),
  serviceType: choice("With unexposed: only Services of this type count.", ["NodePort", "LoadBalancer"]),
});
