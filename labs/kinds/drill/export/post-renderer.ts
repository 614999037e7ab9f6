// A Helm post-renderer that applies a Kustomize component. Helm 3 runs its script, and Helm 4 installs it as a plugin.
// Only the patched objects go through Kustomize, which refuses much that is valid in a chart's hooks.
import { printYaml } from "@workbook/engine";
import type { ManifestObject } from "../manifest.ts";
import type { Component } from "./component.ts";

export interface PostRenderer {
  readonly component: Component;
  /** What the component changes or reads. Their names depend on the release, and Kustomize ignores a patch that fits nothing. */
  readonly targets: readonly ManifestObject[];
  /** The budgets that it adds, each with the workloads that it covers. */
  readonly budgets: readonly (readonly ManifestObject[])[];
}

export function postRendererFiles(plugin: string, { component, targets, budgets }: PostRenderer): Component["files"] {
  const runtimeConfig = { platformCommand: [{ command: "sh", args: ["${HELM_PLUGIN_DIR}/plugin.sh"] }] };
  const manifest = { apiVersion: "v1", type: "postrenderer/v1", name: plugin, version: "1.0.0", runtime: "subprocess" };
  return {
    ".gitattributes": "* text eol=lf\n",
    "post-render.sh": SCRIPT,
    "targets.txt": [...new Set(targets.map((target) => `${nameOf(target)}\n`))].join(""),
    "budgets.txt": budgets.map((objects) => `${objects.map(nameOf).join(" ")}\n`).join(""),
    "facts.tmpl": FACTS_TEMPLATE,
    "is-covered.awk": IS_COVERED,
    "plugin.sh": PLUGIN_SCRIPT,
    "plugin.yaml": printYaml({ ...manifest, runtimeConfig }),
    ...Object.fromEntries(Object.entries(component.files).map(([path, text]) => [`component/${path}`, text])),
  };
}

function nameOf({ kind, metadata }: ManifestObject): string {
  return `${kind}/${metadata.name}`;
}

const SCRIPT = `set -eu
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cp -R "$(dirname "$0")/." "$work"
chmod -R u+w "$work"
cd "$work"
fail() {
  echo "$1 Export the patch again, with this release's name and values." >&2
  exit 1
}

mkdir documents
awk 'NR == 1 || /^---([ \\t\\r]|$)/ { close(file); file = sprintf("documents/%09d", NR); print "---" >file; sub(/^---/, "") }
  { print >file }'
touch facts targets.yaml
grep -v '^#' targets.txt >targets
kinds="$(cut -d / -f 1 targets | tr '\\n' '|')PodDisruptionBudget"
for document in $(grep -rlE "^[^#]*($kinds)" documents | sort); do
  kubectl annotate --local -f "$document" drill- -o go-template-file=facts.tmpl >found
  cat found >>facts
  if grep -qxFf targets found; then
    cat "$document" >>targets.yaml
    rm "$document"
    last=$document
  fi
done
while read -r target; do
  grep -qxF "$target" facts || fail "No object is named $target."
done <targets

# A Pod under two budgets cannot be evicted, so a budget of the chart replaces that of the patch.
printf 'resources: [targets.yaml]\\ncomponents: [component]\\npatches:\\n' >kustomization.yaml
sed '/^#/d' budgets.txt >budgets
while read -r budget workloads; do
  if awk -v workloads="$workloads" -f is-covered.awk facts; then
    echo "- target: { kind: PodDisruptionBudget, name: '\${budget#*/}' }"
    echo "  patch: '{ \\$patch: delete, kind: PodDisruptionBudget, metadata: { name: any } }'"
  elif grep -qxF "$budget" facts; then
    fail "The chart now has its own $budget, for other Pods."
  fi
done <budgets >>kustomization.yaml

# Helm 3 applies the objects in this order, so a workload must stay behind its configuration.
echo --- >"$last"
kubectl kustomize . >>"$last"
cat documents/*
`;

/** Prints an object's name, its Pods' labels and, for a budget, the requirements of its selector. It skips a hook. */
const FACTS_TEMPLATE = `{{$isHook := false}}
{{range $key, $_ := .metadata.annotations}}{{if eq $key "helm.sh/hook"}}{{$isHook = true}}{{end}}{{end}}
{{if not $isHook}}
{{.kind}}/{{.metadata.name}}
namespace {{or .metadata.namespace ""}}
{{if eq .kind "PodDisruptionBudget"}}
  {{range $field, $_ := .spec}}{{if eq $field "selector"}}selector{{end}}{{end}}
  {{with .spec.selector}}
    {{range $key, $value := .matchLabels}}
      requires {{$key}} In ={{$value}}
    {{end}}
    {{range .matchExpressions}}
      requires {{.key}} {{.operator}}{{range .values}} ={{.}}{{end}}
    {{end}}
  {{end}}
{{else if eq .kind "Deployment" "StatefulSet" "DaemonSet"}}
  {{range $key, $value := .spec.template.metadata.labels}}
    label {{$key}} ={{$value}}
  {{end}}
{{end}}
{{end}}
`;

const IS_COVERED = `# Reads the output of facts.tmpl, and succeeds if a budget selects the Pods of one of the workloads.
$1 ~ /\\// { name[++count] = $1 }
$1 == "namespace" { place[count] = $2 }
$1 == "label" { label[count, $2] = $3 }
$1 == "selector" { size[count] = 0 }
$1 == "requires" { requirement[count, ++size[count]] = $0 " " }

function covers(budget, workload,    at, word, isMet) {
  if (place[budget] != "" && place[workload] != "" && place[budget] != place[workload]) return 0
  for (at = 1; at <= size[budget]; at++) {
    split(requirement[budget, at], word, " ")
    isMet = ((workload, word[2]) in label)
    if (isMet && word[3] ~ /In$/) isMet = (index(requirement[budget, at], " " label[workload, word[2]] " ") > 0)
    if (word[3] ~ /Not/) isMet = !isMet
    if (!isMet) return 0
  }
  return 1
}

END {
  for (object in name)
    if (index(" " workloads " ", " " name[object] " "))
      for (other in size) if (covers(other, object)) exit 0
  exit 1
}
`;

const PLUGIN_SCRIPT = `# Helm 4 hides the errors of a plugin. It refuses and quotes an output that is no object, so an error is printed as that.
errors=$(mktemp)
trap 'rm -f "$errors"' EXIT
if objects=$(sh "$(dirname "$0")/post-render.sh" 2>"$errors"); then
  printf '%s\\n' "$objects"
else
  printf '|\\n  The post-renderer of the drill failed.\\n'
  sed 's/^/  /' "$errors"
fi
`;
