// What a command line seems to do. This decides only how the page responds, and never a grade.

const CHANGES = [
  /\b(?:kubectl|k)\b[^|;&]*\s(?:annotate|apply|approve|autoscale|cordon|cp|create|delete|drain|edit|expose|label|patch|pause|replace|restart|resume|run|scale|set|set-\w+|taint|uncordon|undo|use-context)\s/,
  /\b(?:helm|flux|docker|git|kubeadm|crictl|etcdctl|etcdutl|systemctl|ip|bridge|birdc|apt|apt-get)\b[^|;&]*\s(?:add|apply|build|commit|compact|configure|create|defrag|del|delete|disable|disarm|enable|flush|init|install|join|promote|push|put|reconcile|remove|renew|replace|reset|restart|restore|resume|revert|rm|rollback|run|save|set|start|stop|suspend|uninstall|upgrade)(?:[\s'"]|$)/,
  /\b(?:iptables|ipvsadm|conntrack)\b[^|;&]*\s-(?:A|D|E|F|I|N|P|R|X|a|d|e)\b/,
  /(?:^|[\s;&|'"])(?:chmod|chown|cp|dhcpcd|kill|ln|mkdir|mount|mv|pkill|rm|scp|tee|touch|sed -i\S*|sysctl -w)\s/,
  /\bCNI_COMMAND=(?:ADD|DEL)\b/,
  /\s>>? ?(?!\/dev\/null|&)[\w./~]/,
];

/** How the history records an edit in the editor, which Undo leaves alone. */
const RECORDED_EDIT = /^cat > \/home\/learner\/.* <<'END OF FILE'\n/;

const ONLY_ASKS = /\s(?:--help|-h$|--dry-run\S*[^|]*$|auth can-i\s|set env\s[^|;&=]*--list$)/;

/** Whether a line seems to change the cluster or a machine. A line that changes the grade counts as a change in any case. */
export function seemsToChange(line: string): boolean {
  return !RECORDED_EDIT.test(line) && !ONLY_ASKS.test(line) && CHANGES.some((pattern) => pattern.test(line));
}

const LISTS = /^[^|;&$`>]*\s(?:describe|get|list|logs|show)\b[^|;&$`>]*$/;

/** Whether a line is a single listing, whose output goes only to the terminal. */
export function onlyLists(line: string): boolean {
  return LISTS.test(line) && !seemsToChange(line);
}

const APPLIES =
  /\b(?:(?:kubectl|k)\b[^|;&]*\s(?:apply|create|replace)\b[^|;&]*\s(?:-[fk]|--filename)[\s=]*[\w./~]|helm (?:install|upgrade)\s|docker build\s|git push\b)/;

/** Whether a line hands files to the cluster, as the Apply button does. */
export function appliesFiles(line: string): boolean {
  return !ONLY_ASKS.test(line) && APPLIES.test(line);
}

const MOVED_NAME = /(?<=\bmv\s+(?:-\S+\s+)*(?:\S*[/*])?)[\w.][\w.-]*(?=\s)/g;

/** The names of the files that a line moves away, without their directories. Of a wildcard, it gives the ending. */
export function listMovedNames(line: string): readonly string[] {
  return line.match(MOVED_NAME) ?? [];
}

/** Whether the last move of a line takes away a static Pod's manifest, which is the first half of a restart. */
export function stopsStaticPod(line: string): boolean {
  return /\bmv\s+\/etc\/kubernetes\/manifests\/(?![^]*\bmv\s)/.test(line);
}
