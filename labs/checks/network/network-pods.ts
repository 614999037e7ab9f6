// Command lines that start the clients and servers of the hands-on network labs.

const CURL = "curlimages/curl:8.16.0";

interface Placement {
  readonly node?: string;
  /** In the format of `kubectl run --labels`. */
  readonly labels?: string;
  readonly namespace?: string;
}

/** Returns the command line that starts a Pod. */
export function pod(name: string, image: string, { node, labels, namespace }: Placement = {}): string {
  return [
    `kubectl run ${name} --image=${image}`,
    ...(namespace === undefined ? [] : [`-n ${namespace}`]),
    ...(labels === undefined ? [] : [`--labels=${labels}`]),
    ...(node === undefined ? [] : [`--overrides='{"spec":{"nodeName":"${node}"}}'`]),
  ].join(" ");
}

/** A Pod with `curl`, `nc` and `ping` that runs a script, or sleeps. */
export function client(name: string, placement: Placement, script?: string): string {
  return `${pod(name, CURL, placement)} --command -- ${script === undefined ? "sleep 100000" : `sh -c '${script}'`}`;
}

export const NGINX = "nginx:1.27";

/** An image that responds on port 9376 with its Pod's name. */
export const SERVE_HOSTNAME = "registry.k8s.io/serve_hostname";

/** Long enough for a node to pull an image and start a Pod. */
export const WAIT_FOR_POD_START = "sleep 20";

/** The namespace `NODE:far`: it is on the bridge like a Pod, has the last address of the node's Pod CIDR, and listens on port 80. */
export function farPod(node: string, subnet: string): string {
  const steps = [
    "ip netns add far",
    "ip link add far0 type veth peer name eth0 netns far",
    "ip link set far0 master cni0 up",
    `ip -n far addr add ${subnet}.254/24 dev eth0`,
    "ip -n far link set eth0 up",
    `ip -n far route add default via ${subnet}.1`,
    "ip netns exec far nc -lk 80 &",
  ];
  return `ssh ${node} '${steps.join("; ")}'`;
}
