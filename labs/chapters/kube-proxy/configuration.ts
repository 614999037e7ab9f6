/** A command line that writes the mode into the ConfigMap of kube-proxy. */
export function setModeCommand(mode: string): string {
  const replaceMode = `sed 's/mode: .*/mode: "${mode}"/'`;
  return `kubectl get configmap kube-proxy -n kube-system -o yaml | ${replaceMode} | kubectl replace -f -`;
}
