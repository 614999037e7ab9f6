import { advance, boot, exec, freeCluster } from "@workbook/engine";
import { expect, test } from "vitest";

const { world } = exec(
  advance(boot(freeCluster(), { seed: 1 }), { for: 25_000 }),
  `kubectl run menu --image=nginx --port=80 --expose; kubectl create ingress menu --class=workbook --rule='menu.test/*=menu:80'; sleep 30
  IP=$(kubectl get ingress menu -o jsonpath='{.status.loadBalancer.ingress[0].ip}')
  ENTRIES=$(printf '%s\n' "::2 menu.test" "  $IP other Menu.test # not.test" "127.0.0.1 local.test" "192.168.64.2 boss kubernetes")
  echo "$ENTRIES" | sudo tee -a /etc/hosts; echo "$ENTRIES" | ssh control-plane tee -a /etc/hosts`,
);

test.each([
  ["cat /etc/hosts", /^127.0.0.1\slocalhost/],
  ["curl -sS menu.test", /Welcome to nginx/],
  ["wget -qO- menu.test", /Welcome to nginx/],
  ["curl -sS not.test", /Could not resolve|not simulated/],
  ["kubectl -s https://kubernetes:6443 get pods", /menu/],
  ["kubectl -s https://boss:6443 get pods", /certificate is valid for .*not boss/],
])("%s reads the hosts file of the laptop and of a node", (line, expected) => {
  for (const prefix of ["", "ssh control-plane "]) expect(exec(world, prefix + line).terminal).toMatch(expected);
});

test.each([
  ["ssh boss hostname", /^control-plane/],
  ["kubectl port-forward pod/menu 8080:80 & curl -sS local.test:8080", /Welcome to nginx/],
  ["sudo sed -i /Menu/d /etc/hosts; curl -sS menu.test", /Could not resolve/],
  ["ssh worker-1 cat /etc/hosts", /\n192.168.64.3\sworker-1\n$/],
  [
    `kubectl run host --image=nginx --overrides='{"spec":{"hostNetwork":true,"nodeName":"control-plane"}}'; sleep 20; kubectl exec host -- getent hosts boss`,
    /192.168.64.2 +boss/,
  ],
])("%s", (line, expected) => {
  expect(exec(world, line).terminal).toMatch(expected);
});
