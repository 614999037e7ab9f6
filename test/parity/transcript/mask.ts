/** What differs between two runs of one real cluster. The same masks as those of the recordings' own tool. */
const HASH = "[bcdf-hj-np-tv-xz2456789]";
const MASKS: readonly (readonly [RegExp, string])[] = [
  [/[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}/g, "<uid>"],
  [/\b\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)/g, "<time>"],
  [/\b(Mon|Tue|Wed|Thu|Fri|Sat|Sun), \d\d \w{3} \d{4} \d\d:\d\d:\d\d [+-]\d{4}/g, "<time>"],
  [/\b\d{4}-\d\d-\d\d \d\d:\d\d:\d\d [+-]\d{4} UTC/g, "<time>"],
  [/\bkubectl-edit-\d+/g, "kubectl-edit-<n>"],
  [/\b[\d.]+m?s( \([\d.]+m?s including waiting\))/g, "<pull>"],
  [/[A-Za-z0-9+/_-]{60,}={0,2}(\.[A-Za-z0-9_-]+)*/g, "<blob>"],
  [new RegExp(`-${HASH}{6,10}-${HASH}{5}(?![\\w-])`, "g"), "-<hash>-<rand>"],
  [new RegExp(`(?<=[a-z0-9])-(?=${HASH}*\\d)${HASH}{8,10}(?![\\w-])`, "g"), "-<hash>"],
  [new RegExp(`(?<=[a-z0-9>])-${HASH}{5}(?![\\w-])`, "g"), "-<rand>"],
  [new RegExp(`(pod-template-hash|controller-revision-hash)([=":]+\\s*"?)[\\w-]+`, "g"), "$1$2<hash>"],
  [/\b(resourceVersion|resource version|observedGeneration)("?:\s*"?)\d+/gi, "$1$2<n>"],
  [/192\.168\.64\.2:6443/g, "<server>"],
  [/\b192\.168\.64\.\d+\b/g, "<nodeIP>"],
  [/\b10\.244\.\d+\.\d+\b/g, "<podIP>"],
  [/\b10\.(9[6-9]|1[01]\d)\.\d+\.\d+\b(?<!10\.96\.0\.1|10\.96\.0\.10)/g, "<serviceIP>"],
  [/\b3[0-2]\d{3}\b/g, "<nodePort>"],
  [/\bworker-[12]\b/g, "<worker>"],
  [/(?<![=\w.-])(<invalid>|\d+(y|d|h|m|s)(\d+(d|h|m|s))?)(?![\w=])/g, "<age>"],
  [/\(x\d+ over <age>\)/g, ""],
  [/127\.0\.0\.1:\d+|localhost:\d+/g, "<server>"],
  [/^(-+)$/gm, "---"],
  [/[ \t]+$/gm, ""],
  [/ {2,}|\t+/g, "  "],
];

export function mask(text: string): string {
  return MASKS.reduce((masked, [pattern, by]) => masked.replace(pattern, by), text.replaceAll("\r", "")).trimEnd();
}
