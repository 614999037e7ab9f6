/** Returns the manifests of a headless Service and an EndpointSlice with this many endpoints. No Pods are needed. */
export function manyEndpoints(count: number): string {
  const endpoints = Array.from({ length: count }, (_, index) => `  - addresses: ["10.20.0.${index + 1}"]`);
  return `apiVersion: v1
kind: Service
metadata: { name: many }
spec:
  clusterIP: None
  ports: [{ port: 80 }]
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata:
  name: many-1
  labels: { kubernetes.io/service-name: many }
addressType: IPv4
ports: [{ port: 80 }]
endpoints:
${endpoints.join("\n")}
`;
}
