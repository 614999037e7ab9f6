import { objectAt, type World } from "@workbook/engine";
import type { Diagnosis } from "../../../model/lab.ts";

interface InstallerDaemonSet {
  readonly spec?: {
    readonly template?: {
      readonly spec?: {
        readonly hostNetwork?: boolean;
        readonly volumes?: readonly { readonly hostPath?: { readonly path?: string } }[];
      };
    };
  };
}

function installerIn(world: World): InstallerDaemonSet | undefined {
  return objectAt(world, { group: "apps", plural: "daemonsets", namespace: "kube-system", name: "network" }) as
    | InstallerDaemonSet
    | undefined;
}

function installerDiagnosis(reason: string, fits: (installer: InstallerDaemonSet) => boolean): Diagnosis {
  return {
    reason,
    checks: ["nodes-ready"],
    fits: ({ before }) => {
      const installer = installerIn(before);
      return installer !== undefined && fits(installer);
    },
  };
}

const noRange: Diagnosis = {
  reason: "no-range",
  checks: ["web-runs"],
  fits: ({ lines }) => lines.some(({ facts }) => String(facts?.["message"]).includes("no IP ranges specified")),
};

/** The first diagnosis that fits selects the failure message. */
export const diagnoses: readonly Diagnosis[] = [
  { reason: "no-installer", checks: ["nodes-ready"], fits: ({ before }) => installerIn(before) === undefined },
  installerDiagnosis("needs-itself", ({ spec }) => spec?.template?.spec?.hostNetwork !== true),
  installerDiagnosis("other-folder", ({ spec }) => {
    return (
      spec?.template?.spec?.volumes?.some((volume) => volume.hostPath?.path?.startsWith("/etc/cni/net.d")) !== true
    );
  }),
  noRange,
];
