// The kubelet's settings for eviction and reserved resources. Source of the errors: kubernetes pkg/kubelet/eviction/helpers.go ParseThresholdConfig.
import type { GoType } from "../../api/go/decode.ts";
import type { KubeletFileSettings } from "../../api/kubelet-configuration.ts";
import { parseQuantity } from "../../api/quantity.ts";
import { parseDuration } from "../../foundations/formats/duration.ts";

const MAP_FIELDS = [
  "evictionHard",
  "evictionSoft",
  "evictionSoftGracePeriod",
  "evictionMinimumReclaim",
  "kubeReserved",
  "systemReserved",
] as const;

export const RESOURCE_FIELDS: Readonly<Record<string, GoType>> = {
  ...Object.fromEntries(MAP_FIELDS.map((name) => [name, { map: "string" }])),
  evictionMaxPodGracePeriod: "int32",
  evictionPressureTransitionPeriod: "string",
  mergeDefaultEvictionSettings: "bool",
};

/** `--eviction-hard=memory.available<1Gi,nodefs.available<5%`, `--kube-reserved=cpu=1` */
export const RESOURCE_FLAGS: Readonly<Record<string, (value: string) => KubeletFileSettings>> = {
  ...Object.fromEntries(
    MAP_FIELDS.map((name) => [
      name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`),
      (value: string) => ({
        [name]: Object.fromEntries(
          value
            .split(",")
            .filter(Boolean)
            .map((pair) => [...pair.split(/[<=]/), ""] as [string, string]),
        ),
      }),
    ]),
  ),
  "eviction-max-pod-grace-period": (value) => ({ evictionMaxPodGracePeriod: Number(value) || 0 }),
  "eviction-pressure-transition-period": (value) => ({ evictionPressureTransitionPeriod: value }),
};

/** Inodes and PIDs are not counted, so thresholds for them have no effect. */
export function isResourceField(path: string): boolean {
  const [name, ...rest] = path.split(".");
  return (
    Object.hasOwn(RESOURCE_FIELDS, name) &&
    /^(?:|cpu|memory|(?:memory|nodefs|imagefs)\.available)$/.test(rest.join("."))
  );
}

export function resourceSettings(configuration: KubeletFileSettings): KubeletFileSettings {
  return Object.fromEntries(Object.entries(configuration).filter(([name]) => Object.hasOwn(RESOURCE_FIELDS, name)));
}

/** Why the kubelet does not start with these settings. */
export function resourceProblem(settings: KubeletFileSettings): string | undefined {
  const { evictionHard = {}, evictionSoft = {}, evictionSoftGracePeriod = {}, evictionMinimumReclaim = {} } = settings;
  const reserved = [settings.kubeReserved, settings.systemReserved].flatMap((resources) =>
    Object.entries(resources ?? {}),
  );
  const reservationProblems = reserved.map(([name, text]) =>
    quantityProblem(text)?.replace(/^/, `failed to parse quantity "${text}" for "${name}" resource: `),
  );
  const periods = [...Object.values(evictionSoftGracePeriod), settings.evictionPressureTransitionPeriod ?? "0s"].map(
    parseDuration,
  );
  const signalWithoutGracePeriod = Object.keys(evictionSoft).find(
    (signal) => !Object.hasOwn(evictionSoftGracePeriod, signal),
  );
  const evictionProblems = [
    ...[evictionSoft, evictionMinimumReclaim].flatMap(thresholdProblems),
    ...periods.map((reading) => (reading.kind === "refused" ? reading.message : undefined)),
    signalWithoutGracePeriod &&
      `grace period must be specified for the soft eviction threshold ${signalWithoutGracePeriod}`,
  ];
  return (
    [...reservationProblems, ...thresholdProblems(evictionHard)].find(Boolean) ??
    evictionProblems.find(Boolean)?.replace(/^/, "failed to create kubelet: ")
  );
}

const SIGNAL = /^(?:(?:memory|allocatableMemory|pid)\.available|(?:node|image|container)fs\.(?:available|inodesFree))$/;

function thresholdProblems(thresholds: Readonly<Record<string, string>>): readonly (string | undefined)[] {
  return Object.entries(thresholds).map(([signal, text]) => {
    if (!SIGNAL.test(signal)) return `unsupported eviction signal ${signal}`;
    if (!text.endsWith("%")) return quantityProblem(text);
    const percent = text.slice(0, -1);
    if (!/^[\d.]+$/.test(percent)) return `strconv.ParseFloat: parsing "${percent}": invalid syntax`;
    return Number(percent) > 100 ? `eviction percentage threshold ${signal} must be <= 100%: ${text}` : undefined;
  });
}

function quantityProblem(text: string): string | undefined {
  const quantity = parseQuantity(text);
  return typeof quantity === "string" ? quantity : undefined;
}
