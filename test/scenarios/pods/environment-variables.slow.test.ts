// The environment variables of kubectl, etcdctl and helm. Messages are those of kubectl 1.36.4 and Helm 4.2.0.
import { boot, editorOf, exec, kubeadmCluster, trace } from "@workbook/engine";
import { describe, expect, test } from "vitest";

const { world } = exec(boot(kubeadmCluster(2), { seed: 1 }), "kubectl create configmap c --from-literal=color=blue --save-config; helm create chart");

const EDIT = "kubectl edit cm c";
const CHANGED = "kubectl create configmap c --from-literal=color=red --dry-run=client -o yaml";

function script(body: string): string {
  return `printf '%s\\n' '#!/bin/sh' '${body}' > e.sh; chmod +x e.sh`;
}

describe.each([
  ["the laptop", world],
  ["a node", exec(world, "ssh control-plane").world],
])("kubectl on %s", (_, start) => {
  test.each([
    `KUBE_EDITOR='sed -i s/blue/green/' ${EDIT}`,
    `export EDITOR='sed -i s/blue/green/'; ${EDIT}`,
    `KUBE_EDITOR= EDITOR='sed -i s/blue/green/' ${EDIT}`,
    `EDITOR=false KUBE_EDITOR="sed -i 's/color: blue/color: green/'" ${EDIT}`,
    `KUBE_EDITOR='sed -i s/red/x/;s/blue/green/' ${EDIT} -o json`,
    `cd /tmp; ${script('sed -i s/blue/$TO/ "$1"')}; TO=green EDITOR=./e.sh ${EDIT}`,
    `${script('sleep 1; kubectl get cm c -o yaml | sed s/blue/green/ > "$1"')}; EDITOR='sh e.sh' ${EDIT}`,
    `kubectl delete cm c; ${CHANGED} > c.yaml; EDITOR='sed -i s/red$/green/' kubectl create --edit -f c.yaml`,
  ])("runs the editor: %s", (line) => {
    const edited = exec(start, line);
    expect(edited.stderr).toBe("");
    expect(exec(edited.world, "kubectl get cm c -o jsonpath={.data.color}; ls /tmp | grep kubectl-edit").stdout).toBe("green");
    expect(editorOf(start, line)).toBeUndefined();
  });

  test.each(["nano", "/usr/bin/vim", ""])("opens the learner's editor for KUBE_EDITOR=%s", (editor) => {
    expect(editorOf(start, `KUBE_EDITOR=${editor} ${EDIT}`)?.text).toContain("color: blue");
  });

  test.each([
    [`EDITOR=true ${EDIT}`, "Edit cancelled, no changes made.\n"],
    [`EDITOR=cat ${EDIT} 2>/dev/null | grep ' color:'`, "  color: blue\n"],
    [`EDITOR=false ${EDIT}`, 'error: there was a problem with the editor "false"\n'],
    [`SHELL= EDITOR='false "x"' ${EDIT}`, 'error: there was a problem with the editor "/bin/bash -c false \\"x\\""\n'],
    [`EDITOR=./nope ${EDIT}`, 'error: there was a problem with the editor "./nope"\n'],
    [`EDITOR='nope -w' ${EDIT}`, 'error: unable to launch the editor "nope -w"\n'],
    [`EDITOR=rm ${EDIT} 2>&1 | tr -d 0-9`, "error: open /tmp/kubectl-edit-.yaml: no such file or directory\n"],
    [`mkdir /tmp/t; TMPDIR=/tmp/t EDITOR=dirname ${EDIT} 2>/dev/null`, "/tmp/t\n"],
    ["EDITOR=false kubectl apply edit-last-applied cm/c", 'error: there was a problem with the editor "false"\n'],
    [`${CHANGED} | KUBECTL_EXTERNAL_DIFF='grep -rh -ered' kubectl diff -f -`, "  color: red\n"],
    ["KUBECACHEDIR=/tmp/cache kubectl get cm c -o name; ls /tmp/cache", "configmap/c\ndiscovery\n"],
  ])("%s", (line, printed) => {
    expect(exec(start, line).terminal).toBe(printed);
  });

  test.each([`EDITOR='code --wait' ${EDIT}`, `${script(EDIT)}; EDITOR=./e.sh ${EDIT}`, `${script('echo "[" >> "$1"')}; EDITOR=./e.sh ${EDIT}`])("refuses %s", (line) => {
    expect(exec(start, line)).toMatchObject({ exitCode: 1, stderr: expect.stringContaining("not simulated") });
  });
});

const REPOSITORY = "helm repo add book $(helm | grep -o 'https:.*')";

test.each([
  ["echo 'kind: Config' > empty; KUBERNETES_MASTER=http://localhost:81 kubectl --kubeconfig=empty get pods", "localhost:81"],
  ["ETCDCTL_WRITE_OUT=json etcdctl get a", '{"header"'],
  ["etcdctl put a b; ETCDCTL_HEX=1 etcdctl get a", "\\x61"],
  ["ETCDCTL_ENDPOINT=x etcdctl get a", '"unrecognized environment variable","environment-variable":"ETCDCTL_ENDPOINT=x"'],
  ["ETCDCTL_WRITE_OUT=json etcdctl get a -w json", "conflicting environment variable"],
  ["ssh control-plane ETCDCTL_ENDPOINTS=127.0.0.1:2379 etcdctl --endpoints=127.0.0.1:2379 get a", "conflicting environment variable"],
  ["SECONDS=0; ETCDCTL_COMMAND_TIMEOUT=20s etcdctl --endpoints=127.0.0.1:1 get a; echo took $SECONDS", "took 20"],
  ["HELM_KUBEASUSER=jane helm list", 'User "jane"'],
  ["HELM_KUBEASUSER=jane HELM_KUBEASGROUPS=a,system:masters helm list && HELM_KUBEASGROUPS=a helm list", "without impersonating a user"],
  ["HELM_KUBECAFILE=missing helm list", "open missing"],
  ["HELM_KUBETLS_SERVER_NAME=other helm list", "not other"],
  ["HELM_KUBECONTEXT=other helm list", "other"],
  ["export HELM_MAX_HISTORY=2; for i in 1 2 3; do helm upgrade -i a chart; done; echo kept $(kubectl get secret -o name | wc -l)", "kept 2"],
  [`HELM_REPOSITORY_CONFIG=own.yaml ${REPOSITORY}; cat own.yaml`, "name: book"],
  [`HELM_CONFIG_HOME=own ${REPOSITORY}; cat own/repositories.yaml`, "name: book"],
  [`XDG_CONFIG_HOME=own ${REPOSITORY}; cat own/helm/repositories.yaml`, "name: book"],
])("%s", (line, printed) => {
  expect(exec(world, line).terminal).toContain(printed);
});

test.each([
  "KUBECTL_APPLYSET=true kubectl apply --prune --applyset=a -f -",
  "KUBECTL_KYAML=false kubectl get cm c -o kyaml",
  "KUBE_FEATURE_ClientsAllowCBOR=true kubectl get cm c",
  "TZ=Asia/Shanghai kubectl describe nodes",
  "LANG=zh_CN.UTF-8 kubectl get --help",
  "HTTPS_PROXY=http://proxy.example:3128 kubectl get cm c",
  "https_proxy=http://proxy.example:3128 helm list",
  "HTTPS_PROXY=http://proxy.example:3128 etcdctl get a",
  "ETCDCTL_USER=root:secret etcdctl get a",
  "ETCDCTL_WATCH_KEY=a etcdctl watch",
  "HELM_DRIVER=configmap helm list",
  "HELM_DEBUG=1 helm list",
  "HELM_CACHE_HOME=cache helm list",
])("is reported as not simulated: %s", (line) => {
  const ran = exec(world, line);
  expect(ran.stderr).toContain(`not simulated: ${line.split("=")[0]}`);
  expect(trace(ran.world).some(({ reason }) => reason === "NotSimulated")).toBe(true);
});

test("values that change nothing are not reported", () => {
  const line = "export HELM_DRIVER=secret HELM_DEBUG=false HTTPS_PROXY= TZ=UTC LANG=zh_CN.UTF-8 ETCDCTL_DEBUG=false; helm list; kubectl describe cm c; etcdctl get a";
  expect(exec(world, line).stderr).toBe("");
});
