// The messages of one write to etcd. Times count from the moment at which the leader sends the first copy.
import { viewFacts } from "@workbook/engine";
import type { PictureResult, Reader, RecordedRun } from "../../contract.ts";
import { sampleEvery } from "../../reading/samples.ts";

export interface Flight {
  readonly from: string;
  readonly to: string;
  readonly sentAt: number;
  readonly arrivesAt: number;
}

export interface DistancePicture {
  readonly leader: string;
  readonly stopped: readonly string[];
  /** The copy for each running follower, and its reply. */
  readonly copies: readonly Flight[];
  readonly replies: readonly Flight[];
  readonly committedAt: number;
}

export const distanceReader: Reader<"distance", DistancePicture> = { read: distanceOf };

function distanceOf(run: RecordedRun): PictureResult<DistancePicture> {
  const views = sampleEvery(run, 1).samples.map(({ world }) => viewFacts.etcd(world));
  const { members } = viewFacts.etcd(run.start);
  const leader = members.find(({ role }) => role === "leader");
  const sent = views.flatMap(({ now, flights }) => flights.map((flight) => ({ ...flight, sentAt: now })));
  const origin = sent.find(({ kind }) => kind === "entries")?.sentAt;
  const commit = views.find((view) => view.members.some(({ committed }) => committed > (leader?.committed ?? 0)));
  if (leader === undefined || origin === undefined || commit === undefined)
    throw new Error("the distance picture needs a leader that commits a write");
  const firstOfEach = (kind: string, end: "from" | "to"): readonly Flight[] =>
    members.flatMap(({ name, state }) => {
      const flight = sent.find((one) => one.kind === kind && one[end] === name && one.sentAt >= origin);
      if (flight === undefined || state !== "running") return [];
      return [
        { from: flight.from, to: flight.to, sentAt: flight.sentAt - origin, arrivesAt: flight.arrivesAt - origin },
      ];
    });
  const data = {
    leader: leader.name,
    stopped: members.filter(({ state }) => state !== "running").map(({ name }) => name),
    copies: firstOfEach("entries", "to"),
    replies: firstOfEach("ack", "from"),
    committedAt: commit.now - origin,
  };
  return { data, facts: { waitMillis: data.committedAt }, reveal: 0.9 };
}
