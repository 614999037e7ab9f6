// The files in which host-local records the addresses of the first node.
import { viewFacts } from "@workbook/engine";
import type { Picture } from "../../../../runtime/protocol/explorable.ts";
import type { PictureResult, Reader, RecordedRun } from "../../contract.ts";
import { outputOnNode } from "../../network/plugin-calls/first-node.ts";
import { podsIn } from "../../reading/cluster-facts.ts";
import { textOption } from "../../reading/options.ts";
import { scenesOf } from "../../reading/scenes.ts";

export interface AddressScene {
  readonly files: readonly string[];
  readonly pods: readonly { readonly name: string; readonly ip: string | undefined }[];
}

/** The share of the run at which the result is drawn. */
const REVEAL = 0.92;

export const addressFilesReader: Reader<"address-files", readonly AddressScene[]> = { read: addressFilesOf };

function addressFilesOf(run: RecordedRun, picture: Picture): PictureResult<readonly AddressScene[]> {
  const scenes = scenesOf<AddressScene>(run, (world) => {
    const files = [...(outputOnNode(world, `ls ${textOption(picture, "directory")}`).match(/^[\d.]+$/gm) ?? [])];
    const pods = podsIn(viewFacts.cluster(world)).map(({ name, ip }) => ({ name, ip }));
    // A Pod's status lags behind the files, so the moments in between are left out.
    const isSettled = pods.filter(({ ip }) => ip !== undefined).length === files.length;
    return isSettled || world === run.execution.world ? { files, pods } : undefined;
  });
  return { data: scenes, reveal: REVEAL };
}
