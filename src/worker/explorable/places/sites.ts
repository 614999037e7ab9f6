// etcd's members before and after a disaster, and the result of the run's last command, which is a write.
import { majorityOf, viewFacts } from "@workbook/engine";
import type { PictureResult, RecordedRun } from "../picture-source.ts";

export interface SitesPicture {
  readonly members: readonly {
    readonly name: string;
    readonly isUp: boolean;
    readonly wasLeader: boolean;
    readonly isLeader: boolean;
  }[];
  readonly quorum: number;
  readonly isWritten: boolean;
}

export function sitesOf({ start, execution }: RecordedRun): PictureResult<SitesPicture> {
  const formerLeader = viewFacts.etcd(start).members.find(({ role }) => role === "leader");
  const members = viewFacts.etcd(execution.world).members.map(({ name, state, role }) => ({
    name,
    isUp: state === "running",
    wasLeader: name === formerLeader?.name,
    isLeader: state === "running" && role === "leader",
  }));
  const isWritten = execution.results.at(-1)?.exitCode === 0;
  return { data: { members, quorum: majorityOf(members.length), isWritten }, facts: {}, reveal: 0.9 };
}
