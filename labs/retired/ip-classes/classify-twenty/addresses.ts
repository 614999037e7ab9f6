import { classOf, specialBlockOf } from "@workbook/engine";

/** Twenty addresses, on both sides of the borders that people get wrong. */
export const ADDRESSES = [
  "172.31.255.1",
  "8.8.8.8",
  "127.8.9.10",
  "172.32.0.1",
  "100.64.3.3",
  "192.168.255.254",
  "169.254.169.254",
  "240.0.0.1",
  "10.244.1.7",
  "224.0.0.1",
  "192.0.2.5",
  "100.128.0.1",
  "255.255.255.255",
  "0.0.0.0",
  "192.169.0.1",
  "198.51.100.7",
  "172.15.255.255",
  "203.0.113.80",
  "11.0.0.1",
  "169.253.0.1",
] as const;

const BLOCKS = [
  "none",
  "private",
  "shared",
  "loopback",
  "link-local",
  "documentation",
  "multicast",
  "reserved",
  "broadcast",
  "this-network",
] as const;
type Block = (typeof BLOCKS)[number];

/** Maps the IANA registry's block names to this lab's answer options. */
const BLOCK_BY_REGISTRY_NAME: Readonly<Record<string, Block>> = {
  "private use": "private",
  "shared address space": "shared",
  loopback: "loopback",
  "link local": "link-local",
  documentation: "documentation",
  multicast: "multicast",
  "local network control": "multicast",
  reserved: "reserved",
  "limited broadcast": "broadcast",
  "this network": "this-network",
  "this host on this network": "this-network",
};

interface Classification {
  readonly letter: string;
  readonly block: string;
  readonly internet: string;
}

/** Classifies an address by its leading bits and the registry. */
export function classifyAddress(address: string): Classification {
  const block = specialBlockOf(address);
  return {
    letter: (classOf(address) ?? "").toLowerCase(),
    block: block === undefined ? "none" : (BLOCK_BY_REGISTRY_NAME[block.name] ?? block.name),
    internet: block === undefined || (block.isDestination && block.isGloballyReachable) ? "yes" : "no",
  };
}
