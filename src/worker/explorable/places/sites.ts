// etcd's members after a disaster, and the result of the run's last command, which is a write.
import { majorityOf, viewFacts } from "@workbook/engine";
import type { PictureResult, RecordedRun } from "../picture-source.ts";

export interface SitesPicture {
  readonly members: readonly {
    readonly name: string;
    readonly isUp: boolean;
  }[];
  readonly quorum: number;
  readonly isWritten: boolean;
}

export function sitesOf({ execution }: RecordedRun): PictureResult<SitesPicture> {
  const members = viewFacts.etcd(execution.world).members.map(({ name, state }) => ({
    name,
    isUp: state === "running",
  }));
  const isWritten = execution.results.at(-1)?.exitCode === 0;
  return { data: { members, quorum: majorityOf(members.length), isWritten }, facts: {}, reveal: 0.9 };
}
