// Reads what the NetworkPolicies allow, because a connection can try only a port on which something listens today.
import { type Api, objectsIn, openPorts, type PolicyPeer, type Stored, type World } from "@workbook/engine";
import { firstOf } from "../../../checks/network/connections.ts";
import { valuesAt } from "../../../checks/goals.ts";
import { describePeer, describePorts, peer } from "../../../checks/network/policies.ts";
import { blocksInPolicies, everyPod } from "../../../checks/network/policy-peers.ts";
import { ANYWHERE, sampleAddresses } from "../../../checks/network/ranges.ts";
import { type Fact, phrase } from "../../../model/phrase.ts";

type PodPeer = Exclude<PolicyPeer, string>;

const DNS_PORT = 53;
const DATABASE_PORT = 5432;
/** These programs do not use the database. */
const OUTSIDERS: ReadonlySet<string | undefined> = new Set(["web", "worker"]);
const STRANGERS = [peer("default", "stranger"), peer("default", {})];

/** Traffic that web may send to anything but api and DNS. */
export function findExtraEgress(world: World): Fact | undefined {
  const namespaces = objectsIn(world, { plural: "namespaces" });
  const written = policiesIn(world);
  const numbered = withPortNumbers(world, written);
  const own = ownPods(world);
  // A selector without `app` may be another name for api.
  const named = imaginedPods(world).filter(({ namespace, labels }) => namespace === "default" && "app" in labels);
  const targets = [
    ...addressesIn(world),
    ...[...own, ...named].filter(({ labels }) => labels["app"] !== "api"),
    ...STRANGERS,
    ...foreignPods(world).filter(
      ({ namespace, labels }) => namespace !== "kube-system" || labels["k8s-app"] !== "kube-dns",
    ),
  ];
  return firstOf(
    own.filter(({ labels }) => labels["app"] === "web"),
    (web) =>
      firstOf(targets, (target) => {
        // Only a Pod has named ports.
        const policies = typeof target === "string" ? written : numbered;
        const open = openPorts({ policies, namespaces }, web, target).find(
          ({ first, last }) => first !== DNS_PORT || last !== DNS_PORT,
        );
        return open && phrase("traffic-allowed", { from: "web", to: nameOf(target), ports: describePorts(open) });
      }),
  );
}

/** A client that the database admits without need. The client's own egress policy does not count. */
export function findExtraClient(world: World): Fact | undefined {
  const namespaces = objectsIn(world, { plural: "namespaces" });
  const policies = withPortNumbers(world, policiesIn(world)).map((policy) => ({
    ...policy,
    spec: { ...policy.spec, egress: [{}] },
  }));
  const own = ownPods(world);
  const database = own.find(({ labels }) => labels["app"] === "database") ?? peer("default", "database");
  const client = [
    ...own.filter(({ labels }) => OUTSIDERS.has(labels["app"])),
    ...STRANGERS,
    ...foreignPods(world),
    ...addressesIn(world),
  ].find((one) =>
    openPorts({ policies, namespaces }, one, database).some(
      ({ protocol, first, last }) => protocol === "TCP" && first <= DATABASE_PORT && DATABASE_PORT <= last,
    ),
  );
  return client && nameOf(client);
}

function policiesIn(world: World): readonly Stored.NetworkPolicy[] {
  return objectsIn(world, { group: "networking.k8s.io", plural: "networkpolicies" }) as readonly Stored.NetworkPolicy[];
}

/** An imagined Pod could name its ports as any real one does. */
function withPortNumbers(world: World, policies: readonly Stored.NetworkPolicy[]): readonly Stored.NetworkPolicy[] {
  const declared = valuesAt(
    objectsIn(world, { plural: "pods" }),
    "*.spec.containers.*.ports.*",
  ) as readonly Api.ContainerPort[];
  const numbersOf = (entry: Api.NetworkPolicyPort): readonly Api.NetworkPolicyPort[] =>
    declared
      .filter(({ name }) => name !== undefined && name === entry.port)
      .map(({ containerPort }) => ({ ...entry, port: containerPort }));
  const numbered = <Rule extends Pick<Api.NetworkPolicyEgressRule, "ports">>(rule: Rule): Rule =>
    rule.ports === undefined ? rule : { ...rule, ports: [...rule.ports, ...rule.ports.flatMap(numbersOf)] };
  return policies.map((policy) => {
    const { ingress = [], egress = [] } = policy.spec ?? {};
    return { ...policy, spec: { ...policy.spec, ingress: ingress.map(numbered), egress: egress.map(numbered) } };
  });
}

/** Production's Pods, and those that its CronJobs will start. */
function ownPods(world: World): readonly PodPeer[] {
  const labels = [
    ...valuesAt(objectsIn(world, { plural: "pods", namespace: "default" }), "*.metadata.labels"),
    ...valuesAt(
      objectsIn(world, { plural: "cronjobs", namespace: "default" }),
      "*.spec.jobTemplate.spec.template.metadata.labels",
    ),
  ] as readonly PodPeer["labels"][];
  return [...new Map(labels.map((one) => [JSON.stringify(one), { namespace: "default", labels: one }])).values()];
}

function imaginedPods(world: World): readonly PodPeer[] {
  return everyPod(world).filter((one) => typeof one !== "string");
}

/** Anyone who can create a Pod in another namespace can give it any labels, including those of the shop. */
function foreignPods(world: World): readonly PodPeer[] {
  const imagined = imaginedPods(world).filter(({ namespace }) => namespace !== "default");
  const namespaces = [...new Set(imagined.map(({ namespace }) => namespace))];
  return [
    ...imagined,
    ...ownPods(world).flatMap(({ labels }) => namespaces.map((namespace) => ({ namespace, labels }))),
  ];
}

/** Without those of Services, which a policy never sees. */
function addressesIn(world: World): readonly string[] {
  const services = valuesAt(objectsIn(world, { plural: "services" }), "*.spec.clusterIP").map(String);
  return sampleAddresses(ANYWHERE, blocksInPolicies(world), services);
}

/** Leaves out the labels that controllers add. */
function nameOf(one: PolicyPeer): Fact {
  if (typeof one === "string") return one;
  return describePeer(peer(one.namespace, one.labels["app"] ?? one.labels));
}
