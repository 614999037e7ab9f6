// What an operator meets on a real cluster, and the simulation once got silently wrong. Every case starts from the same cluster.
import { advance, boot, exec, freeCluster } from "@workbook/engine";
import { expect, test } from "vitest";

const cluster = advance(boot(freeCluster(), { seed: 1 }), { for: 25_000 });

/** Types the lines, and returns what the last one has printed. */
function last(...lines: string[]): string {
  return session(...lines).at(-1) ?? "";
}

function session(...lines: string[]): string[] {
  let world = cluster;
  return lines.map((line) => {
    const done = exec(world, line);
    ({ world } = done);
    return done.stdout + done.stderr;
  });
}

const apply = (...objects: string[]): string => `kubectl apply -f - <<'EOF'\n${objects.join("\n---\n")}\nEOF`;
const run = (name: string, rest: string): string => `kubectl run ${name} ${rest}; kubectl wait --for=condition=Ready pod/${name}`;
const pod = (spec: string): string => apply(`{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: ${spec}}`);

test("an APIService without a backend is unavailable, and keeps namespaces terminating until it is deleted", () => {
  const [, listed, , stuck, , gone] = session(
    apply(`{apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1.shop.example}, spec: {group: shop.example, version: v1,
      groupPriorityMinimum: 100, versionPriority: 100, insecureSkipTLSVerify: true, service: {name: removed, namespace: default}}}`),
    "sleep 1; kubectl get apiservice v1.shop.example; kubectl get --raw /apis/shop.example/v1",
    "kubectl create namespace trial; kubectl delete namespace trial --wait=false; sleep 30",
    "kubectl get namespace trial -o yaml",
    "kubectl delete apiservice v1.shop.example; sleep 70",
    "kubectl get namespace trial",
  );
  expect(listed).toMatch(/default\/removed +False \(ServiceNotFound\)[^]*ServiceUnavailable/);
  expect(stuck).toMatch(/shop.example\/v1: stale GroupVersion discovery[^]*reason: DiscoveryFailed/);
  expect(gone).toContain("NotFound");
});

test("metrics come from the Pods of the metrics-server Deployment", () => {
  const scale = (count: number): string => `kubectl -n kube-system scale deployment metrics-server --replicas=${count}; sleep 30`;
  const look = "kubectl get apiservice v1beta1.metrics.k8s.io; kubectl top nodes";
  const [before, , without, , again] = session(`kubectl -n kube-system get deployment metrics-server; ${look}`, scale(0), look, scale(1), look);
  expect(before).toMatch(/^metrics-server +1\/1[^]*True[^]*worker-1/m);
  expect(without).toMatch(/False \(MissingEndpoints\)[^]*Metrics API not available/);
  expect(again).toMatch(/True[^]*worker-1/);
});

test("a Pod mounts its generic ephemeral volume", () => {
  const claim = "{spec: {accessModes: [ReadWriteOnce], storageClassName: standard, resources: {requests: {storage: 1Gi}}}}";
  const spec = `{containers: [{name: c, image: nginx, volumeMounts: [{name: s, mountPath: /s}]}], volumes: [{name: s, ephemeral: {volumeClaimTemplate: ${claim}}}]}`;
  expect(last(pod(spec), "sleep 40; kubectl exec p -- sh -c 'echo kept > /s/f; cat /s/f'")).toBe("kept\n");
});

test.each([
  ["tomcat:10", "[{containerPort: 8080}]", 8099, "false"],
  ["tomcat:10", "[]", 8080, "true"],
  ["acme/shop:1", "[{containerPort: 3000}]", 3000, "true"],
  ["acme/shop:1", "[]", 3000, "true"],
])("a placeholder for %s with the ports %s, probed on %d, is ready: %s", (image, ports, port, ready) => {
  const spec = `{containers: [{name: c, image: "${image}", ports: ${ports}, readinessProbe: {tcpSocket: {port: ${port}}}}]}`;
  expect(last(pod(spec), "sleep 30; kubectl get pod p -o jsonpath='{.status.containerStatuses[0].ready}'")).toBe(ready);
});

test.each(["rmp -f $P", "stopp $P; crictl rmp $P", "rm -f $(crictl ps --name web -q)"])("the kubelet restores a Pod after crictl %s", (words) => {
  const start = run("web", `--image=nginx --overrides='{"spec":{"nodeName":"worker-1"}}'`);
  const removal = `ssh worker-1 'P=$(crictl pods --name web -q); crictl ${words}'`;
  expect(last(start, removal, "sleep 30; kubectl exec web -- echo back")).toBe("back\n");
});

const CACHE = [run("cache", "--image=redis:7"), "kubectl exec -it cache -- bash"];

test("a session in a container ends when it kills PID 1", () => {
  expect(session(...CACHE, "kill 1", "hostname").slice(2)).toEqual(["command terminated with exit code 137\n", "laptop\n"]);
});

test.each([
  ["restarts", "--image=busybox -- sleep 20"],
  ["completes", "--image=busybox --restart=Never -- sleep 20"],
])("a session ends when its container %s, and the next line runs nowhere", (_, words) => {
  let { world } = exec(exec(cluster, run("short", words)).world, "kubectl exec -it short -- sh");
  world = advance(world, { for: 30_000 });
  const done = exec(world, "echo ran");
  expect([done.stdout, done.exitCode, done.world.shell?.inside]).toEqual(["", 137, undefined]);
  expect(done.stderr).toContain("command terminated with exit code 137");
});

const LINKS = "ip -o link | wc -l";

test.each(["ip netns exec trial bash", "sudo ip net e trial /bin/sh", "nsenter --net=/run/netns/trial", "nsenter --net=/run/netns/trial bash -l"])(
  "%s stays in the namespace until exit",
  (enter) => {
    const printed = session("ssh worker-1", LINKS, "ip netns add trial", enter, "X=kept", `echo $X; ${LINKS}`, "exit", `echo $X; ${LINKS}`);
    expect([printed[5], printed[7]]).toEqual(["kept\n1\n", `\n${printed[1]}`]);
  },
);

test("crictl exec -it opens a shell in the container", () => {
  const start = run("web", `--image=nginx --overrides='{"spec":{"nodeName":"worker-1"}}'`);
  const enter = "crictl exec -it $(crictl -r unix:///run/containerd/containerd.sock ps --name web -q) sh";
  expect(session(start, "ssh worker-1", enter, "hostname", "exit", "hostname -I").slice(3)).toEqual(["web\n", "", "192.168.64.3\n"]);
});

test.each([
  ["kubectl exec box -- vmstat", /not simulated/],
  ["kubectl exec box -- curl", /not found/],
  ["kubectl exec box -- top -bn1", /PID USER +PR +NI/],
  ["ssh worker-1 ctr version", /not simulated/],
  ["ssh worker-1 netstat -tlnp", /:10250 .*kubelet/],
  ["ssh worker-1 nonsense", /not found/],
  ["git stash", /not simulated/],
  ["ls --colour", /unrecognized option/],
  ["ssh control-plane 'rm /etc/kubernetes/admin.conf; kubeadm init phase kubeconfig admin; kubectl get ns default'", /Writing "admin.conf"[^]*Active/],
  [
    "ssh control-plane 'cd /etc/kubernetes/manifests; rm kube-[cs]*; kubeadm init phase control-plane scheduler; ls -1'",
    /^\[control-plane\] Creating static Pod manifest for "kube-scheduler"\netcd.yaml\nkube-apiserver.yaml\nkube-scheduler.yaml\n$/,
  ],
  [
    "ssh control-plane 'cd /etc/kubernetes/manifests; rm kube-c*; kubeadm init phase control-plane all --pod-network-cidr 10.244.0.0/16; grep cluster-cidr *'",
    /Using manifest folder[^]*"kube-scheduler"[^]*cluster-cidr=10.244.0.0\/16/,
  ],
  [
    "ssh control-plane 'cd /etc/kubernetes/pki; rm apiserver.*; kubeadm init phase certs apiserver --service-cidr 10.9.0.0/16 >/dev/null; openssl x509 -in apiserver.crt -text'",
    /IP Address:10.9.0.1,/,
  ],
])("%s", (line, printed) => {
  expect(last(run("box", "--image=ubuntu -- sleep 3600"), line)).toMatch(printed);
});

test("commands that take time work in a shell in a namespace", () => {
  const lines = ["ssh worker-1", "ip netns add trial", "ip netns exec trial bash", "ip link set lo up"];
  expect(last(...lines, "ping -c 2 127.0.0.1 | grep -o '2 received'; sleep 1; echo over")).toBe("2 received\nover\n");
});

test.each(["sudo -i", "sudo su -", "su", "sudo -s", "bash"])("%s opens a shell that one exit leaves", (enter) => {
  expect(session("ssh worker-1", enter, "exit", "hostname", "exit", "hostname").filter((_, at) => at === 3 || at === 5)).toEqual(["worker-1\n", "laptop\n"]);
});

test.each([
  ["sudo -u root -E id -u", "0\n"],
  ["sudo -i pwd", "/root\n"],
  ["sudo A=1 printenv A", "1\n"],
  ["echo 'a; sudo b'", "a; sudo b\n"],
  ["echo x | xargs sudo echo", "x\n"],
  ["sudo -u nobody id", /not simulated/],
  ["ip netns add a && ip netns exec a bash", /not simulated/],
  ["unshare -n bash", /not simulated/],
  ["ip netns add a; timeout 3 ip netns exec a sh -c 'sleep 9; echo late'; echo $?", /^124\n$/],
  ["ifconfig constructor", /not simulated/],
  ["awk 'BEGIN { while (1) x++ }'", /not simulated: more than/],
  [`awk 'BEGIN { printf "%.99g", 0.0001 }'`, /not simulated/],
])("on a node, %s", (line, printed) => {
  expect(last("ssh -o StrictHostKeyChecking=no -t worker-1", line)).toMatch(printed);
});

test("a Pod reaches itself through its Service only if its bridge port is in hairpin mode, or the bridge is promiscuous", () => {
  const call = "kubectl exec web -- curl -sm 2 -o /dev/null -w '%{http_code}' web.default";
  const ports = (mode: string): string => `ssh worker-1 'for p in $(bridge link | cut -d" " -f2 | cut -d@ -f1); do ip link set $p type bridge_slave hairpin ${mode}; done'`;
  const printed = session(
    `${run("web", `--image=nginx --port=80 --expose --overrides='{"spec":{"nodeName":"worker-1"}}'`)}; sleep 2`,
    call,
    ports("off"),
    call,
    "ssh worker-1 ip link set cni0 promisc on",
    call,
  );
  expect([printed[1], printed[3]?.slice(0, 3), printed[5]]).toEqual(["200", "000", "200"]);
});

test("the Gateway API serves v1beta1, and a ReferenceGrant lets a route use a Service of another namespace", () => {
  const api = "apiVersion: gateway.networking.k8s.io/v1beta1";
  const reason = `sleep 2; kubectl get httproute r -o jsonpath='{.status.parents[0].conditions[?(@.type=="ResolvedRefs")].reason}'`;
  const grant = (from: string): string =>
    apply(`{${api}, kind: ReferenceGrant, metadata: {name: g, namespace: kube-system},
      spec: {from: [{group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: ${from}}], to: [{group: "", kind: Service}]}}`);
  const printed = session(
    apply(
      `{${api}, kind: Gateway, metadata: {name: g}, spec: {gatewayClassName: workbook, listeners: [{name: h, port: 80, protocol: HTTP}]}}`,
      `{${api}, kind: HTTPRoute, metadata: {name: r}, spec: {parentRefs: [{name: g}], rules: [{backendRefs: [{name: kube-dns, namespace: kube-system, port: 9153}]}]}}`,
    ),
    grant("other"),
    reason,
    grant("default"),
    reason,
    apply("{apiVersion: gateway.networking.k8s.io/v1, kind: GRPCRoute, metadata: {name: r}, spec: {parentRefs: [{name: g}]}}"),
  );
  expect([printed[2], printed[4]]).toEqual(["RefNotPermitted", "ResolvedRefs"]);
  expect(printed[5]).toMatch(/created[^]*not simulated/);
});

test.each([
  ["etcdutl --data-dir /var/lib/night snapshot restore /opt/s.db 2>/dev/null; ls /var/lib/night", "member\n"],
  ["etcdutl snapshot --data-dir=/var/lib/night restore /opt/s.db --bump-revision 1000 --mark-compacted", /bumping latest revision[^]*marking revision compacted/],
  ["etcdutl snapshot restore /opt/s.db --bump-revision 1000", "Error: --mark-compacted required if --revision-bump > 0\n"],
  ["etcdutl -w table snapshot status /opt/s.db", /TOTAL KEYS/],
  ["etcdutl hashkv /opt/s.db", /not simulated/],
  ["mkdir /root/k; cp -i /etc/kubernetes/admin.conf /root/k/config; grep ^kind /root/k/config", "kind: Config\n"],
])("on the control plane node, %s", (line, printed) => {
  const save = "D=/etc/kubernetes/pki/etcd; etcdctl --cacert=$D/ca.crt --cert=$D/server.crt --key=$D/server.key snapshot save /opt/s.db";
  expect(last("ssh control-plane", save, line)).toMatch(printed);
});

test("an exec probe may use awk's control flow", () => {
  const probe = `{exec: {command: [sh, -c, "echo up 1 | awk '/^up/ { if ($2 != 1) exit 1 }'"]}}`;
  const spec = `{containers: [{name: c, image: busybox, command: [sleep, "99"], readinessProbe: ${probe}}]}`;
  expect(last(pod(spec), "sleep 20; kubectl get pod p")).toMatch(/1\/1/);
});

test("ps is that of procps in Ubuntu, and in Debian once it is installed", () => {
  expect(last(run("box", "--image=ubuntu:24.04 -- sleep 3600"), "kubectl exec box -- ps -ef")).toMatch(/^UID +PID +PPID[^]*^root +1 +0 .* sleep 3600$/m);
  const install = "kubectl exec web -- sh -c 'apt-get update; apt-get install -y procps'";
  expect(last(run("web", "--image=nginx"), install, "kubectl exec web -- ps aux")).toMatch(/^USER +PID %CPU[^]*^root +1 .* master process[^]*^nginx .* worker/m);
});

test.each([
  ["echo junk >> /opt/s.db", "Error: snapshot missing hash but --skip-hash-check=false\n"],
  ["head -n 1 /opt/s.db > /opt/t; mv /opt/t /opt/s.db", "Error: snapshot missing hash but --skip-hash-check=false\n"],
  ["sed -i s/default/damaged/ /opt/s.db", /^Error: expected sha256 /],
])("etcdutl does not restore a snapshot after %s", (damage, printed) => {
  const save = "D=/etc/kubernetes/pki/etcd; etcdctl --cacert=$D/ca.crt --cert=$D/server.crt --key=$D/server.key snapshot save /opt/s.db";
  expect(last("ssh control-plane", save, damage, "etcdutl snapshot restore /opt/s.db --data-dir /var/lib/new")).toMatch(printed);
});

test("a node has /var/tmp", () => {
  expect(last("ssh worker-1", "echo a > /var/tmp/x", "ls -ld /var/tmp; cat /var/tmp/x")).toMatch(/^drwxrwxrwt .*\na\n$/);
});

test("exec avoids a terminating Pod, and logs does not", () => {
  const [, old = "", , executed, logged] = session(
    "kubectl create deployment box --image=busybox -- sh -c 'hostname; sleep 999'; kubectl rollout status deployment/box",
    "kubectl exec deployment/box -- hostname",
    "sleep 2; kubectl rollout restart deployment/box; kubectl rollout status deployment/box",
    "kubectl exec deployment/box -- hostname",
    "kubectl logs deployment/box",
  );
  expect(executed).toMatch(/^box-/);
  expect(executed).not.toBe(old);
  expect(logged).toContain(`Found 2 pods, using pod/${old}`);
});

test("the path of an HTTP probe or hook needs no leading slash", () => {
  const get = "{httpGet: {path: index.html, port: 80}}";
  const [, ready, events] = session(
    pod(`{containers: [{name: c, image: nginx, readinessProbe: ${get}}]}`),
    "sleep 30; kubectl get pod p",
    `kubectl delete pod p; ${pod("{containers: [{name: c, image: nginx, lifecycle: {postStart: {httpGet: {path: up, port: 81}}}}]}")}\nsleep 30; kubectl events`,
  );
  expect(ready).toContain("1/1");
  expect(events).not.toContain(":81up");
});

test("containerd's socket exists while containerd runs", () => {
  const socket = "/run/containerd/containerd.sock";
  const look = `ssh worker-1 'ls -l ${socket}; test -S /var${socket} && find /run -name "*.sock"'`;
  const [running, , stopped] = session(look, "ssh worker-1 systemctl stop containerd", look);
  expect(running).toMatch(new RegExp(`^srw-rw---- 1 root root 0 .* ${socket}\n${socket}\n$`));
  expect(stopped).toBe(`ls: cannot access '${socket}': No such file or directory\n`);
});

test("ssh on a node says how to go on", () => {
  expect(last("ssh worker-1", "ssh control-plane true")).toMatch(/not simulated.*exit/);
});
