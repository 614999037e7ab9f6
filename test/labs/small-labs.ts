// The inline labs that several tests share.
import type { Lab } from "@workbook/labs";
import { inlineLab } from "./inline-lab.ts";

/** A Pod whose second container, `admin`, listens on one port and is probed on another. `shop` has 8080. */
export function officePod(listensOn: number, probedOn: number = listensOn): string {
  const server = (name: string, startSeconds: number, [port, probed]: readonly number[]) => `
    - name: ${name}
      image: workbook.example/web-app:1.0
      env: [{ name: START_SECONDS, value: "${startSeconds}" }, { name: PORT, value: "${port}" }]
      readinessProbe: { httpGet: { path: /ready, port: ${probed} }, periodSeconds: 2 }`;
  return `apiVersion: v1
kind: Pod
metadata: { name: office, labels: { app: office } }
spec:
  containers:${server("shop", 0, [8080, 8080])}${server("admin", 1, [listensOn, probedOn])}
`;
}

/** Both containers of its starter want port 8080. */
export function twoServersLab(): Lab {
  const fields = `answer: files
cluster: { workers: 1 }
editable: [office.yaml]
setUp: [kubectl create service clusterip office --tcp=80:8080 --tcp=81:8081]
picture: { view: sockets, pod: office, service: office, manifest: office.yaml }`;
  return inlineLab("two-servers", fields, { start: { "office.yaml": officePod(8080) } }).lab;
}

/** The controller manager's manifest is in `/root`, and the worker's kubelet is stopped. */
export function stoppedComponentsLab(): Lab {
  const fields = `answer: commands
cluster: { workers: 1, kubeadm: true }
setUp:
  - sleep 25
  - ssh control-plane mv /etc/kubernetes/manifests/kube-controller-manager.yaml /root
  - sleep 5
  - ssh worker-1 systemctl stop kubelet
  - kubectl create deployment shop --image=nginx:1.27 --replicas=2
picture:
  view: components
  deployment: shop
  node: worker-1
  facts:
    manager:
      source: [pods, control-plane]
      value: kube-scheduler
      lacks: kube-controller-manager
      look: kubectl get pods -n kube-system
      hides: [component kube-controller-manager, component kube-scheduler]
    kubelet:
      source: [worker-1, nodes]
      value: [inactive, Stopped kubelet, Kubelet stopped posting]
      look: ssh worker-1 systemctl status kubelet
      hides: [component kubelet]`;
  return inlineLab("stopped-components", fields).lab;
}

/** The Service `prices`, which selects an app, and the configuration of an nginx Pod, which forwards to `upstream`. */
export function pricesManifest(selects: string, upstream: string): string {
  return `apiVersion: v1
kind: Service
metadata: { name: prices }
spec: { selector: { app: ${selects} }, ports: [{ port: 80, targetPort: 8080 }] }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: proxy }
data: { default.conf: "server { listen 8080; location / { proxy_pass http://${upstream}; } }" }
`;
}

/** `checkout` keeps one connection to three Pods of `prices`. A proxy runs, which the Service does not select. */
export function oneConnectionLab(): Lab {
  const proxy = `apiVersion: apps/v1
kind: Deployment
metadata: { name: proxy }
spec:
  selector: { matchLabels: { app: proxy } }
  template:
    metadata: { labels: { app: proxy } }
    spec:
      containers: [{ name: proxy, image: "nginx:1.27", volumeMounts: [{ name: config, mountPath: /etc/nginx/conf.d }] }]
      volumes: [{ name: config, configMap: { name: proxy } }]
`;
  const fields = `answer: files
cluster: { workers: 1, nodes: { worker-1: { images: all } } }
editable: [prices.yaml]
setUp:
  - kubectl create deployment prices --image=gcr.io/google-samples/hello-app:1.0 --replicas=3
  - kubectl expose deployment prices --name=prices-all --port=80 --target-port=8080
  - kubectl expose deployment prices --name=prices-pods --port=8080 --cluster-ip=None
  - kubectl run checkout --image=curlimages/curl:8.16.0 --command -- sleep 86400
  - kubectl apply -f prices.yaml -f proxy.yaml
  - sleep 10
apply: [kubectl apply -f prices.yaml, kubectl delete pod -l app=proxy]
durationSeconds: 15
picture:
  view: shares
  command: kubectl exec checkout -- curl -sS -m 1 'http://prices/?[1-21]'
  service: prices
  app: prices
  proxy: proxy`;
  const start = { "prices.yaml": pricesManifest("prices", "prices-all"), "proxy.yaml": proxy };
  return inlineLab("one-connection", fields, { start }).lab;
}
