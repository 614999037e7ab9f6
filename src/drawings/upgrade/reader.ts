// The API server's manifest, and kubeadm's configuration, from which each upgrade writes that manifest again.
import { parseYaml, type World } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import type { PictureRun, Reader } from "../contract.ts";
import { findObject } from "../reading/lookup.ts";
import { untilChanged } from "../reading/sampling.ts";
import { tryLines } from "../sketch/commands.ts";
import type { Part, Sketch } from "../sketch/model.ts";
import { goodOf, linkOf, MISSING, type Reading, say, sketchReader, toneOf } from "../sketch/reading.ts";

type Options = PictureOptions["upgrade"];

export const upgradeReader: Reader<"upgrade", Sketch> = sketchReader((run, options) =>
  untilChanged(run, options, () => read(run, options)),
);

interface Configuration {
  readonly apiServer?: {
    readonly extraArgs?: readonly { readonly name?: string; readonly value?: string }[];
    readonly extraVolumes?: readonly { readonly mountPath?: string }[];
  };
}

function configurationIn(world: World): Configuration {
  const stored = findObject(world, "configmaps", "kubeadm-config", "kube-system");
  const parsed = parseYaml(stored?.data?.["ClusterConfiguration"] ?? "");
  return (parsed.kind === "error" ? undefined : (parsed.documents[0]?.value as Configuration | undefined)) ?? {};
}

/** kubeadm always mounts this directory. */
const CERTIFICATES = "/etc/kubernetes/pki";

/** A setting survives an upgrade if kubeadm knows its flag, and mounts the file that the flag names. */
function recordOf({ apiServer }: Configuration, flag: string): Partial<Part> {
  const { extraArgs = [], extraVolumes = [] } = apiServer ?? {};
  const path = extraArgs.find(({ name }) => name === flag)?.value;
  if (path === undefined) return MISSING;
  const mounts = [CERTIFICATES, ...extraVolumes.map(({ mountPath }) => mountPath)];
  const isMounted = mounts.some((mount) => mount !== undefined && path?.startsWith(mount));
  return isMounted ? { note: say("recorded") } : { note: say("fileNotMounted"), tone: "bad" };
}

const LOOKS = {
  encryption: { shape: "key", color: "orange", name: say("encryption") },
  audit: { shape: "eye", color: "violet", name: say("auditLog") },
} as const;
const ON = { note: say("on") };
const KEPT = { ...ON, look: "solid", tone: "good" } as const;
const LOST = { look: "dashed", note: say("lost"), tone: "bad" } as const;

function read({ world, moment }: PictureRun, { version, settings }: Options): Reading {
  const manifest = tryLines(world, "ssh control-plane cat /etc/kubernetes/manifests/kube-apiserver.yaml").stdout;
  const running = /kube-apiserver:(\S+)/.exec(manifest)?.[1] ?? "?";
  const configuration = configurationIn(world);
  const shown = settings.filter(({ isHidden }) => moment !== "live" || isHidden !== true);
  const rows = shown.map(({ flag, shows }, index) => {
    const look = shows === "encryption" ? LOOKS.encryption : LOOKS.audit;
    const record = recordOf(configuration, flag);
    const isKept = record.tone !== "bad";
    const now: Part = {
      id: `now ${flag}`,
      at: [0, index + 1],
      ...look,
      ...(manifest.includes(`--${flag}=`) ? ON : LOST),
    };
    const stored: Part = { id: `stored ${flag}`, at: [1, index + 1], ...look, ...record };
    const next: Part = { id: `next ${flag}`, at: [2, index + 1], ...look, ...(isKept ? KEPT : LOST) };
    return { now, stored, next, link: linkOf(moment === "live" ? "kubeadm" : stored.id, next.id, isKept) };
  });
  const server: Part = {
    id: "version",
    shape: "process",
    at: [0, 0],
    name: "kube-apiserver",
    note: running === version ? running : say("insteadOf", { found: running, wanted: version }),
    tone: toneOf(running === version),
  };
  // Where kubeadm takes its settings from is for the learner to find out, so only a check shows it.
  const isOpen = moment !== "live";
  const source: Part = {
    id: "kubeadm",
    shape: "settings",
    at: [1, 0],
    name: isOpen ? "kubeadm-config" : "kubeadm upgrade",
    color: "teal",
  };
  const parts = [
    ...rows.flatMap(({ now, stored, next }) => (isOpen ? [stored, now, next] : [now, next])),
    server,
    source,
    { id: "later", shape: "process", at: [2, 0], name: "kube-apiserver", look: "outline" } as const,
  ];
  const frames = (["serverNow", "kubeadmKnows", "afterNextUpgrade"] as const).map(
    (title, column) => ({ shape: "area", title: say(title), columns: [column, column] }) as const,
  );
  const links = [{ from: "kubeadm", to: "later" }, ...rows.map(({ link }) => link)];
  return {
    diagram: { columns: [1, 1, 1], rows: rows.length + 1, parts, links, frames },
    measures: [
      goodOf(
        "settingsKept",
        rows.map(({ next }) => next),
      ),
    ],
  };
}
