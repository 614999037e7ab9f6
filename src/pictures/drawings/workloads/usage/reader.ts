// The CPU that a Deployment's Pods use, beside what they request.
import { milliValue } from "@workbook/engine";
import type { Picture } from "../../../../runtime/protocol/explorable.ts";
import type { PictureResult, Reader, RecordedRun } from "../../contract.ts";
import { outputLinesOf } from "../../reading/commands.ts";
import { findObject } from "../../reading/lookup.ts";

interface UsageOptions {
  readonly deployment: string;
  readonly target: number;
}

export interface UsagePicture {
  readonly requestMillicores: number;
  readonly targetPercent: number;
  /** For each Pod. */
  readonly usedMillicores: readonly number[];
}

export const usageReader: Reader<"usage", UsagePicture> = { read: usageOf };

function usageOf({ execution: { world } }: RecordedRun, picture: Picture): PictureResult<UsagePicture> {
  const { deployment, target } = picture as Picture & UsageOptions;
  const [container] = findObject(world, "deployments", deployment, "default")?.spec.template.spec?.containers ?? [];
  const requestMillicores = milliValue(container?.resources?.requests?.["cpu"] ?? 0);
  const lines = outputLinesOf(world, `kubectl top pods -l app=${deployment} --no-headers`);
  if (requestMillicores === 0 || lines.length === 0)
    throw new Error(`the usage picture needs a CPU request and metrics for the Deployment ${deployment}`);
  const usedMillicores = lines.map((line) => milliValue(line.split(" ")[1] ?? 0));
  const total = usedMillicores.reduce((sum, used) => sum + used, 0);
  const percent = Math.floor((100 * total) / (requestMillicores * lines.length));
  return { data: { requestMillicores, targetPercent: target, usedMillicores }, facts: { percent } };
}
