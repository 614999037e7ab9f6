// Each competency of the exams has a lab in which the learner does it. A pattern says what the lab's reference answer must type or write.
import { type Lab, labOf } from "@workbook/labs";
import { expect, test } from "vitest";
import curricula from "../../docs/exam.json" with { type: "json" };

/** Only `kubectl top` shows that this container is the one to limit. */
const FOUND_WITH_TOP = /-c thumbnails --limits/;

const DOING: Record<string, RegExp> = {
  "Role-based access control": /kind: Role|create role/,
  "Preparing machines for a cluster": /swapoff/,
  "Creating and managing clusters with kubeadm": /kubeadm init/,
  "Cluster lifecycle": /kubeadm upgrade/,
  "A highly available control plane": /--control-plane/,
  "Installing components with Helm and Kustomize": /helm (install|upgrade)/,
  "Extension interfaces: CNI, CSI and CRI": /provisioner:|"type": "bridge"/,
  "Custom resources and operators": /CustomResourceDefinition|openAPIV3Schema|apiextensions/,
  "Rolling updates and rollbacks": /rollout undo/,
  "Configuring applications with ConfigMaps and Secrets": /configMap/,
  "Workload autoscaling": /kubectl autoscale|HorizontalPodAutoscaler/,
  "Self-healing workloads": /maxUnavailable|livenessProbe/,
  "Pod admission and scheduling": /[aA]ffinity|tolerations/,
  "Connectivity between Pods": /ip (link|route)/,
  "Network policies": /NetworkPolicy/,
  "Service types and endpoints": /NodePort|LoadBalancer/,
  "Gateway API": /parentRefs/,
  "Ingress resources and controllers": /ingressClassName/,
  CoreDNS: /coredns|forward /,
  "Storage classes and dynamic provisioning": /volumeBindingMode/,
  "Volume types, access modes and reclaim policies": /[rR]eclaimPolicy/,
  "PersistentVolumes and claims": /PersistentVolumeClaim|claimRef/,
  "Clusters and nodes": /\/var\/lib\/kubelet/,
  "Cluster components": /\/etc\/kubernetes\/manifests/,
  "Monitoring resource usage": FOUND_WITH_TOP,
  "Container output": /kubectl logs/,
  "Services and networking": /targetPort/,
  "Building and changing container images": /docker build|^FROM /m,
  "Choosing a workload resource": /kind: DaemonSet/,
  "Multi-container Pods": /initContainers/,
  "Persistent and ephemeral volumes": /ephemeral:/,
  "Blue/green and canary releases": /green|weight:/,
  "Deployments and rolling updates": /set image/,
  Helm: /helm (install|upgrade|rollback)/,
  Kustomize: /patches:|images:/,
  "API deprecations": /apiVersion: (networking|policy|batch|autoscaling)/,
  "Probes and health checks": /(startup|readiness)Probe/,
  "Monitoring with the command line": FOUND_WITH_TOP,
  "Container logs": /logs .*(--previous|-p\b)/,
  Debugging: /kubectl debug/,
  "Authentication, authorization and admission control": /RoleBinding|create rolebinding/,
  "Requests, limits and quotas": /ResourceQuota|limits/,
  ConfigMaps: /kind: ConfigMap|create configmap/,
  "Setting resource requirements": /requests|cpu:/,
  Secrets: /create secret|kind: Secret/,
  ServiceAccounts: /kind: ServiceAccount|create (serviceaccount|sa)|serviceAccountName/,
  "Security contexts and capabilities": /capabilities:/,
  "Providing and troubleshooting access with Services": /targetPort/,
  "Ingress rules": /- path: \/api/,
  "Restricting access to the API": /AlwaysAllow/,
  "Protecting node metadata and endpoints": /anonymous/,
  "Confining processes with seccomp and AppArmor": /kubelet\/seccomp/,
  "Pod Security Standards": /runAsNonRoot/,
  "Managing and encrypting Secrets": /get secrets.*replace/,
  "Audit logs": /level: /,
  "Upgrading Kubernetes": /kubeadm upgrade/,
  "Minimal images": /COPY --from|--mount=type=secret/,
  "Permitted registries and verified artifacts": /@sha256|imageID/,
};

/** The reference answer's commands, and the lines that it adds to the starting files. */
function workIn({ files, solution }: Lab) {
  const added = Object.entries(solution.files).flatMap(([path, text]) => {
    const given = files.find((file) => file.path === path)?.text.split("\n") ?? [];
    return text.split("\n").filter((line) => !given.includes(line));
  });
  return [...solution.commands, ...added].join("\n");
}

const competencies = curricula.exams.flatMap(({ id, domains }) =>
  domains.flatMap((domain) => domain.competencies.map(({ title, labs }) => [id, title, labs] as const)),
);

// A CKS competency may have only exam tasks, which labs/kinds/exams/exams.slow.test.ts requires.
const withLabs = competencies.filter(([exam, , labs]) => exam !== "CKS" || labs.length > 0);

test.each(withLabs)("%s: %s is practised in a lab", (_, title, labs) => {
  expect(labs.filter((id) => DOING[title]!.test(workIn(labOf(id)!)))).not.toEqual([]);
});
