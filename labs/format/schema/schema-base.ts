// The fields of `lab.yaml` that every version of the format has. `schema.ts` adds the others of today's version.
import type { Schema } from "./json-schema.ts";
import { choice, flag, labels, list, mapping, name, seconds, matching, text, integer } from "./schema-parts.ts";

export const COMMAND: Schema = text("A command line for the simulated shell.");
const NAMESPACE = name("The namespace. Defaults to default.");
const PORT = integer("A TCP port.", 1, 65_535);
const OCTET = "(25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])";
const ADDRESS = matching("An IPv4 address.", `^(${OCTET}\\.){3}${OCTET}$`, "203.0.113.10");
const ENDPOINT = matching(
  "A host, or a component on it.",
  "^[a-z0-9-]+(/[a-z-]+)?$",
  "worker-1",
  "worker-1/kube-proxy",
);

export const node: Schema = mapping("The settings of one worker.", [], {
  labels: labels("Additional labels."),
  taints: list(
    "The node's taints.",
    mapping("A taint.", ["key", "effect"], {
      key: text("The key."),
      value: text("The value."),
      effect: choice("The effect.", ["NoSchedule", "PreferNoSchedule", "NoExecute"]),
    }),
  ),
  cpuMilli: integer("CPU capacity in millicores. Defaults to 4000.", 100, 256_000),
  memoryBytes: integer("Memory capacity. Defaults to 8 GiB.", 2 ** 28, 2 ** 40),
});

export const cluster: Schema = mapping("The simulated cluster.", [], {
  workers: integer("The number of workers, named worker-1, worker-2 and so on. Defaults to 2.", 1, 20),
  nodes: { type: "object", description: "Settings for single workers, by name.", additionalProperties: node },
  kubeadm: flag("Adds a control plane node, with the Pods that kubeadm runs in kube-system."),
  addOns: list(
    "Additional software in the cluster.",
    choice("An add-on.", ["ingress-controller", "local-path-provisioner", "metrics-server"]),
  ),
  loadBalancers: list("The addresses that Services of type LoadBalancer can get.", ADDRESS),
  outside: list(
    "Servers outside the cluster.",
    mapping("A server.", ["name", "ports"], { name: name("Its name."), ip: ADDRESS, ports: list("Its ports.", PORT) }),
  ),
});

const client = mapping("A client that sends HTTP requests throughout the run.", ["name", "service", "port"], {
  name: name("The name by which conditions refer to it."),
  service: name("The Service that it calls."),
  namespace: NAMESPACE,
  port: PORT,
  path: matching("The path of the requests. Defaults to /.", "^/\\S*$", "/healthz"),
  node: name("The node that it runs on. Defaults to the first."),
  requestsPerSecond: integer("Defaults to 10.", 1, 1000),
  timeoutSeconds: integer("How long it waits for a response. Defaults to 1.", 1, 600),
  keepAlive: flag("Whether it keeps busy connections to every Pod, instead of opening one for each request."),
});

const CHANGE = "^(hang|break|close|heal|oom|(slow|crash) [0-9]{1,6})$";

export const fault: Schema = mapping("Something that happens during the run.", ["atSeconds"], {
  atSeconds: seconds("When it happens, counted from the start of the run."),
  jitterSeconds: seconds("Each schedule delays it by a different time, up to this much.", 1),
  forSeconds: seconds("Undoes it after this time. Only for crashNode, outside, cut and delay.", 1),
  crashNode: name("The node that loses power."),
  container: mapping("Changes the program in the first Pod that matches.", ["selector", "change"], {
    selector: labels("The labels of the Pod."),
    namespace: NAMESPACE,
    change: matching("What happens to the program.", CHANGE, "hang", "crash 1"),
  }),
  outside: mapping("Breaks a server outside the cluster.", ["name", "condition"], {
    name: name("Its name in cluster.outside."),
    condition: choice("How it fails.", ["down", "hung"]),
  }),
  cut: mapping("Drops what one host or component sends to another.", ["from", "to"], { from: ENDPOINT, to: ENDPOINT }),
  delay: mapping("Delays what one host or component sends to another.", ["from", "to", "millis"], {
    from: ENDPOINT,
    to: ENDPOINT,
    millis: integer("The delay.", 1, 60_000),
  }),
});

export const condition: Schema = mapping("One thing to look at.", [], {
  object: matching("An object, which must exist.", "^[A-Za-z0-9.-]+/[^/\\s]+$", "deployment/web"),
  objects: matching("All objects of a resource type.", "^[A-Za-z0-9.-]+$", "pods", "widgets.example.com"),
  command: text("A command that runs in a copy of the cluster, and must succeed."),
  traffic: name("A client from traffic, none of whose requests may fail."),
  namespace: NAMESPACE,
  selector: labels("With objects: only those that have these labels."),
  absent: flag("With object: it must not exist."),
  fails: flag("With command: it must fail."),
  contains: text("With command: its standard output or standard error must contain this text."),
  maxFailed: integer("With traffic: this many requests may fail.", 0, 1_000_000),
  cel: text("A CEL expression that must be true."),
  after: list("Commands that run first, in a copy of the cluster.", COMMAND),
  observed: text("A CEL expression whose value the learner is shown."),
});

export const check: Schema = mapping("A graded requirement.", ["id"], {
  id: name("The check's name in reports."),
  points: integer("Defaults to 1.", 0, 100),
  guard: flag("Marks a check that the untouched lab already passes."),
  when: choice("When the conditions must hold. Defaults to end.", ["end", "always", "eventually", "never"]),
  withinSeconds: seconds("With eventually: the deadline, counted from the last fault."),
});

export const lab: Schema = mapping("A kube-workbook lab.", [], {
  version: integer("Raise it when you change the task. Defaults to 1.", 1, 1_000_000),
  seed: integer("The seed of the simulation. Defaults to 1.", 0, 2 ** 31 - 1),
  setUp: list("Commands that prepare the cluster. They can use the files in start/.", COMMAND),
  editable: list("The files in start/ that the learner edits.", text("A file name."), 1),
  mayUse: list(
    "The privileges that an answer may grant. Defaults to those that the files in start/ mention.",
    choice("A privilege.", [
      "hostPID",
      "hostIPC",
      "hostNetwork",
      "hostPath",
      "privileged",
      "ALL",
      "SYS_ADMIN",
      "SYS_MODULE",
      "NET_ADMIN",
      "cluster-admin",
    ]),
  ),
  traffic: list("Clients.", client),
});
