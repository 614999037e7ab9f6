// etcd's members after a disaster, and the result of the run's last command, which is a write.
import { majorityOf, viewFacts } from "@workbook/engine";
import type { PictureResult, Reader, RecordedRun } from "../../contract.ts";

export interface SitesPicture {
  readonly members: readonly {
    readonly name: string;
    readonly isUp: boolean;
  }[];
  readonly quorum: number;
  readonly isWritten: boolean;
}

export const sitesReader: Reader<"sites", SitesPicture> = { read: sitesOf };

function sitesOf({ execution }: RecordedRun): PictureResult<SitesPicture> {
  const members = viewFacts.etcd(execution.world).members.map(({ name, state }) => ({
    name,
    isUp: state === "running",
  }));
  const isWritten = execution.results.at(-1)?.exitCode === 0;
  return { data: { members, quorum: majorityOf(members.length), isWritten }, reveal: 0.9 };
}
