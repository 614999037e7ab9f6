// The API server's manifest, and kubeadm's configuration, from which each upgrade writes that manifest again.
import { parseYaml, type World } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import type { PictureRun, Reader } from "../contract.ts";
import { findObject } from "../reading/lookup.ts";
import { untilChanged } from "../reading/sampling.ts";
import { tryLines } from "../sketch/commands.ts";
import type { Link, Part, Sketch } from "../sketch/model.ts";
import { goodOf, type Reading, say, sketchReader, toneOf } from "../sketch/reading.ts";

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

function read({ world, moment }: PictureRun, { version, settings }: Options): Reading {
  const manifest = tryLines(world, "ssh control-plane cat /etc/kubernetes/manifests/kube-apiserver.yaml").stdout;
  const running = /kube-apiserver:(\S+)/.exec(manifest)?.[1] ?? "?";
  const { extraArgs = [], extraVolumes = [] } = configurationIn(world).apiServer ?? {};
  const shown = settings.filter(({ isHidden }) => moment !== "live" || isHidden !== true);
  const rows = shown.map(({ flag, shows }, index) => {
    const look =
      shows === "encryption"
        ? ({ shape: "key", color: "orange" } as const)
        : ({ shape: "eye", color: "violet" } as const);
    const part = { ...look, name: say(shows === "encryption" ? "encryption" : "auditLog") };
    const path = extraArgs.find(({ name }) => name === flag)?.value;
    const isMounted = [CERTIFICATES, ...extraVolumes.map(({ mountPath }) => mountPath)].some(
      (mount) => mount !== undefined && path?.startsWith(mount),
    );
    const isSet = manifest.includes(`--${flag}=`);
    const problem =
      path === undefined ? ({ look: "dashed", note: say("missing") } as const) : { note: say("fileNotMounted") };
    const now: Part = {
      id: `now ${flag}`,
      at: [0, index + 1],
      ...part,
      ...(isSet ? { note: say("on") } : { look: "dashed", note: say("lost"), tone: "bad" }),
    };
    const stored: Part = {
      id: `stored ${flag}`,
      at: [1, index + 1],
      ...part,
      ...(isMounted ? { note: say("recorded") } : { ...problem, tone: "bad" }),
    };
    const next: Part = {
      id: `next ${flag}`,
      at: [2, index + 1],
      ...part,
      look: isMounted ? "solid" : "dashed",
      note: say(isMounted ? "on" : "lost"),
      tone: toneOf(isMounted),
    };
    const link: Link = {
      from: moment === "live" ? "kubeadm" : stored.id,
      to: next.id,
      ...(!isMounted && { kind: "broken", tone: "bad" }),
    };
    return { now, stored, next, link };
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
