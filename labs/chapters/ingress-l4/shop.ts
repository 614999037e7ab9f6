function podOn(name: string, node: string): string {
  return `apiVersion: v1
kind: Pod
metadata: { name: ${name}, labels: { app: shop } }
spec:
  nodeName: ${node}
  containers: [{ name: web, image: "nginx:1.27" }]
---
`;
}

/** Builds a manifest with a LoadBalancer Service and the given number of Pods on each node. */
export function shopWith(pods: Readonly<Record<string, number>>): string {
  const all = Object.entries(pods).flatMap(([node, count]) =>
    Array.from({ length: count }, (_, index) => podOn(`shop-${node.slice(-1)}${"abcdef".charAt(index)}`, node)),
  );
  return `${all.join("")}apiVersion: v1
kind: Service
metadata: { name: shop }
spec:
  type: LoadBalancer
  selector: { app: shop }
  ports: [{ port: 80, nodePort: 30080 }]
`;
}
