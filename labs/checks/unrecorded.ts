// The engine's functions that continue a world, for measurements that are not worth watching. A check that uses one gets no replay.
import {
  advance as engineAdvance,
  advanceWhen as engineAdvanceWhen,
  exec as engineExec,
  inject as engineInject,
  open as engineOpen,
  type World,
  writeFile as engineWriteFile,
} from "@workbook/engine";
import { logUnrecorded } from "./step-log.ts";

export const advance: typeof engineAdvance = unrecorded(engineAdvance);
export const advanceWhen: typeof engineAdvanceWhen = unrecorded(engineAdvanceWhen);
export const exec: typeof engineExec = unrecorded(engineExec);
export const inject: typeof engineInject = unrecorded(engineInject);
export const open: typeof engineOpen = unrecorded(engineOpen);
export const writeFile: typeof engineWriteFile = unrecorded(engineWriteFile);

function unrecorded<Rest extends unknown[], Result extends World | { readonly world: World }>(
  operation: (world: World, ...rest: Rest) => Result,
): typeof operation {
  return (world, ...rest) => {
    const result = operation(world, ...rest);
    logUnrecorded(world, worldOf(result));
    return result;
  };
}

function worldOf(result: World | { readonly world: World }): World {
  return "world" in result ? result.world : result;
}
