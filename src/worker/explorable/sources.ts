// Computes the data and facts of an explorable's simpler pictures.
import { exec, type HopView, type HostView, viewFacts } from "@workbook/engine";
import type { Picture } from "../../session/explorable.ts";
import type { PictureResult } from "./picture-source.ts";
import type { ExplorableRun } from "./run.ts";

export interface SharingOptions {
  /** `exec` is put before each command. Sides with the same `group` are in one outline. */
  readonly sides: readonly { readonly label: string; readonly group: string; readonly exec: string }[];
  /** A row is shared if `same`, by default its command, prints the same on each side. */
  readonly rows: readonly {
    readonly name: string;
    readonly label: string;
    readonly command: string;
    readonly same?: string;
    /** How many lines to leave room for. */
    readonly lines?: number;
  }[];
}

export type SharingPicture = readonly {
  readonly isShared: boolean;
  readonly outputs: readonly { readonly text: string; readonly isFailure: boolean }[];
}[];

/** Runs each command on every side, such as two containers, to show what the sides share. */
export function sharingOf({ execution: { world } }: ExplorableRun, picture: Picture): PictureResult<SharingPicture> {
  const { sides, rows } = picture as Picture & SharingOptions;
  const outputsOf = (command: string): SharingPicture[number]["outputs"] =>
    sides.map((side) => {
      const { terminal, exitCode } = exec(world, `${side.exec} ${command}`);
      return { text: terminal.replace(/^command terminated .*/m, "").trim(), isFailure: exitCode !== 0 };
    });
  const data = rows.map(({ command, same }) => {
    const outputs = outputsOf(command);
    const compared = same === undefined ? outputs : outputsOf(same);
    return { outputs, isShared: compared.every(({ text, isFailure }) => !isFailure && text === compared[0]?.text) };
  });
  return { data, facts: Object.fromEntries(rows.map(({ name }, index) => [name, data[index]?.isShared])) };
}

export interface WiringPicture {
  readonly host: HostView;
  /** The other host that the packet passes. */
  readonly neighbour: string | undefined;
  /** The hops of the run's last request, and of its reply. */
  readonly packets: readonly (readonly Pick<HopView, "namespace" | "interface" | "step" | "decision">[])[];
}

/** A node's network interfaces, and the path of the run's last request through them. */
export function wiringOf(
  { start, execution: { world } }: ExplorableRun,
  { node }: Picture,
): PictureResult<WiringPicture> {
  const { hosts, exchanges } = viewFacts.network(world, start.simulation.trace?.line.id);
  const host = hosts.find(({ name }) => name === node);
  if (host === undefined) throw new Error(`the wiring picture needs a node; there is no "${String(node)}"`);
  const hops = (exchanges.at(-1)?.hops ?? []).filter(({ after }) => after.protocol !== "ARP");
  const packets = [...Map.groupBy(hops, ({ packet }) => packet).values()];
  const isDelivered = packets[0]?.at(-1)?.decision === "delivered";
  const [request = []] = packets;
  const hostHops = request.filter(({ namespace }) => namespace === host.name);
  return {
    data: {
      host,
      neighbour: hosts.find(({ name }) => name !== node)?.name,
      packets: packets.slice(0, isDelivered ? 2 : 1).map((packet) =>
        packet.map(({ namespace, interface: name, step, decision }) => ({
          namespace,
          interface: name,
          step,
          decision,
        })),
      ),
    },
    facts: {
      delivered: isDelivered,
      bridged: hostHops.some(({ step }) => step === "bridge"),
      routed: hostHops.some(({ step }) => step === "route"),
    },
  };
}

export interface CardsOptions {
  /** With `bar`, the number that begins each note is also drawn as a share of `max`, with a line at `mark`. */
  readonly rows: readonly {
    readonly label: string;
    readonly command: string;
    readonly bar?: { readonly max: number; readonly mark: number };
  }[];
  /** A card has the first tone whose pattern matches its line. */
  readonly tones?: Readonly<Record<string, string>>;
  /** The English columns that the figure's own script prints. `{name}` stands for any text. */
  readonly phrases?: readonly string[];
  /** In a translation, what is shown for each of the `phrases`. */
  readonly shown?: readonly string[];
}

export type Card = Readonly<Record<"title" | "note" | "tone", string>>;

export type CardsPicture = readonly (readonly Card[])[];

/** Columns are two or more spaces apart, as in kubectl's tables. The first is the title. */
export function cardsOf({ execution: { world } }: ExplorableRun, picture: Picture): PictureResult<CardsPicture> {
  const { rows, tones = {} } = picture as Picture & CardsOptions;
  const cardOf = (line: string): Card => {
    const [title = "", ...others] = line.trim().split(/ {2,}/);
    const [tone = "plain"] = Object.entries(tones).find(([, pattern]) => new RegExp(pattern).test(line)) ?? [];
    return { title, note: others.join(", "), tone };
  };
  const data = rows.map(({ command }) => (exec(world, command).stdout.match(/.+/g) ?? []).map(cardOf));
  return { data, facts: {} };
}
