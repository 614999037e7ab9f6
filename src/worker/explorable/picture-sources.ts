import type { Picture } from "../../session/explorable.ts";
import { blocksOf, rangesOf, routeChoiceOf } from "./blocks/blocks.ts";
import { gatesOf } from "./gates/gates.ts";
import { ingressOf } from "./journey/ingress.ts";
import { journeyPictureOf } from "./journey/source.ts";
import { lanesOf } from "./lanes/lanes.ts";
import { lifelinesOf } from "./lanes/lifelines.ts";
import { linkedOf } from "./linked/linked.ts";
import type { PictureResult } from "./picture-source.ts";
import { raftOf } from "./raft/raft.ts";
import { relayOf } from "./relay/relay.ts";
import { replicasOf } from "./replicas/replicas.ts";
import type { ExplorableRun } from "./run.ts";
import { cardsOf, sharingOf, wiringOf } from "./sources.ts";
import { spreadOf } from "./spread/spread.ts";

interface PictureSource {
  readonly options: readonly string[];
  readonly draw: (run: ExplorableRun, picture: Picture) => PictureResult<unknown>;
}

/** The pictures that are computed once for a whole run, with their options. */
export const SOURCES: Readonly<Record<string, PictureSource>> = {
  blocks: { options: [], draw: blocksOf },
  prefix: { options: [], draw: blocksOf },
  ranges: { options: ["service"], draw: rangesOf },
  routes: { options: ["node", "label"], draw: routeChoiceOf },
  cards: { options: ["rows", "tones", "phrases", "shown"], draw: cardsOf },
  gates: { options: ["of", "gates"], draw: gatesOf },
  ingress: { options: [], draw: ingressOf },
  journey: { options: ["packet", "arp", "map", "signs", "tests", "subnetOf", "routesTo"], draw: journeyPictureOf },
  lanes: { options: ["show", "drag", "rows", "axisSeconds"], draw: lanesOf },
  lifelines: { options: [], draw: lifelinesOf },
  raft: { options: ["flightMillis", "votes"], draw: raftOf },
  placement: { options: ["show"], draw: replicasOf },
  replicas: { options: ["groups", "show", "marks"], draw: replicasOf },
  relay: { options: ["label", "follow", "control"], draw: relayOf },
  linked: { options: ["across", "builds", "deletes", "file", "image", "namespace", "steps"], draw: linkedOf },
  sharing: { options: ["sides", "rows"], draw: sharingOf },
  spread: { options: ["proxy", "service", "notes", "servers"], draw: spreadOf },
  terminal: { options: ["lines"], draw: () => ({ data: null, facts: {} }) },
  wiring: { options: ["node"], draw: wiringOf },
};
