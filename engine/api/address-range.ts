/** Ranges of IPv4 addresses such as those of Services. Source: kubernetes pkg/api/servicecidr/servicecidr.go; not modeled: IPv6. */
export interface AddressRange {
  /** `10.96.0.0/12`. */
  readonly text: string;
  readonly first: number;
  readonly size: number;
}

/** The ranges of a ServiceCIDR. */
export function addressRanges(texts: readonly string[] = []): readonly AddressRange[] {
  return texts
    .filter((text) => !text.includes(":"))
    .map((text) => {
      const [address, bits = ""] = text.split("/");
      return { text, first: numberOf(address), size: 2 ** (32 - Number(bits)) };
    });
}

function numberOf(address: string): number {
  return address.split(".").reduce((sum, part) => sum * 256 + Number(part), 0);
}

export function addressAt({ first }: AddressRange, offset: number): string {
  const address = first + offset;
  return [24, 16, 8, 0].map((shift) => String((address >>> shift) & 255)).join(".");
}

/** Excludes the network and broadcast addresses, which are never allocated. */
export function isWithin(address: string, { first, size }: AddressRange): boolean {
  if (!/^\d+(\.\d+){3}$/.test(address)) return false;
  const offset = numberOf(address) - first;
  return offset > 0 && offset < size - 1;
}

export function containsRange(outer: AddressRange, { first, size }: AddressRange): boolean {
  return outer.first <= first && first + size <= outer.first + outer.size;
}
