import { expect, test } from "vitest";
import { appliesFiles, seemsToChange } from "./command-effects.ts";

test.each([
  ["kubectl -n shop delete pod web", true],
  ["ssh worker-1 'systemctl start kubelet'", true],
  ["ssh control-plane mv /root/a.yaml /etc/kubernetes/manifests", true],
  ["iptables -t nat -A OUTPUT -j SHOP", true],
  ["kubectl create secret generic a --dry-run=client -o yaml | kubectl apply -f -", true],
  ["kubectl create deployment a --image=nginx --dry-run=client -o yaml", false],
  ["kubectl auth can-i delete pods", false],
  ["kubectl set env deployment/shop --list", false],
  ["kubectl delete --help", false],
  ["kubectl get replicasets | grep run ", false],
  ["iptables -t nat -L > /dev/null", false],
])("%s seems to change something: %s", (line, isChange) => expect(seemsToChange(line)).toBe(isChange));

test.each([
  ["k apply -f .", true],
  ["helm upgrade --install shop ./chart", true],
  ["kubectl apply -f api.yaml --dry-run=server", false],
  ["kubectl get pod a -o yaml | kubectl apply -f -", false],
  ["kubectl delete -f api.yaml", false],
])("%s applies files: %s", (line, applies) => expect(appliesFiles(line)).toBe(applies));
