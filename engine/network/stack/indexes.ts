// An interface's index is unique in its namespace, although a node's devices come from several sources.
import type { Device, Table } from "./fabric.ts";

/** Where two devices have one index, the one that `keepsIndex` does not select moves to the next free one. */
export function withUniqueIndexes(devices: Table<Device>, keepsIndex: (name: string) => boolean): Table<Device> {
  const entries = Object.entries(devices);
  const taken = new Set(entries.map(([, { index }]) => index));
  if (taken.size === entries.length) return devices;
  const result = { ...devices };
  const claimed = new Set<number>();
  for (const [name, device] of entries.toSorted(([a], [b]) => Number(keepsIndex(b)) - Number(keepsIndex(a)))) {
    let { index } = device;
    if (claimed.has(index)) while (taken.has(index)) index += 1;
    claimed.add(index);
    taken.add(index);
    result[name] = { ...device, index };
  }
  return result;
}
