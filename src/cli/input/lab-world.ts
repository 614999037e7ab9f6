import { advance, bareMachines, boot, freeCluster, kubeadmCluster, releases, type World } from "@workbook/engine";
import { stageStarter } from "@workbook/labs";
import { InvalidInput } from "../invalid.ts";
import { labNamed } from "./lab-named.ts";
import { cliText } from "../text.ts";

/**
 * The time until the control plane's first probes have passed. Source: kubeadm, initialDelaySeconds 10 and a period of
 * 10 s.
 */
export const PROBED_MILLIS = 25_000;

/** The world that a lab starts with, or the free cluster with a control plane and two workers. */
export function worldFor(labId: string | undefined, seed: number | undefined): World {
  if (labId === undefined) {
    const booted = boot(freeCluster(), { seed: seed ?? 1 });
    return advance(booted, { for: PROBED_MILLIS });
  }
  const lab = labNamed(labId);
  return stageStarter(lab, seed ?? lab.seed).world;
}

/** Three machines for `--cluster`: bare ones, or a kubeadm cluster of the given version. */
export function clusterNamed(name: string, seed = 1): World {
  if (name === "bare") return boot(bareMachines(3), { seed });
  if (!releases().includes(name)) throw new InvalidInput(cliText.shellCluster({ name }));
  return advance(boot(kubeadmCluster(3, name), { seed }), { for: PROBED_MILLIS });
}
