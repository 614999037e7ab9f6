// What the laptop says about a program that it lacks. Tutorials often begin with a tool that creates a cluster.
import { usage } from "../../foundations/posix/usage/usage.ts";

const CLUSTER_TOOLS = "minikube kind k3d k3s k0s microk8s colima eksctl kops".split(" ");

/** The Kubernetes documentation uses these beside openssl. */
// cspell:ignore cfssl cfssljson easyrsa
const CERTIFICATE_TOOLS = ["cfssl", "cfssljson", "easyrsa"];

/** By a word of the command line. The first that fits is shown. */
const ALTERNATIVES: readonly (readonly [RegExp, string])[] = [
  [/^kubectl$/, "run kubectl on its own"],
  [/^service$/, "run kubectl port-forward service/NAME 8080:PORT &, and then curl localhost:8080"],
  [/^ip$/, "kubectl get nodes -o wide shows the nodes' addresses, which curl can reach"],
  [/^tunnel$/, "curl can reach the external addresses that kubectl get services shows"],
  [/^ssh$/, "run ssh NODE, with a name from kubectl get nodes"],
  [/^(?:addons|enable)$/, "the playground already has metrics-server, a StorageClass and the IngressClass workbook"],
  [/^(?:image|load|docker-env)$/, "use docker build and docker push, so that the nodes can pull the image"],
  [/^dashboard$/, "use kubectl get and kubectl describe"],
];

export function missingProgramProblem([name = "", ...args]: readonly string[]): string {
  if (CERTIFICATE_TOOLS.includes(name))
    return "not simulated: this program; use openssl for keys, requests and certificates";
  if (!CLUSTER_TOOLS.includes(name))
    return usage.hasReally("laptop", name) ? "not simulated: this program on the laptop" : "not found";
  const [, instead = "a cluster is already running, so continue with kubectl get nodes"] =
    ALTERNATIVES.find(([pattern]) => args.some((word) => pattern.test(word))) ?? [];
  return `not simulated: tools that create a cluster; ${instead}`;
}
