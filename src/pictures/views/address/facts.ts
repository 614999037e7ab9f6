import { classOf, parseIpv4, specialBlockOf } from "@workbook/engine";
import { detailViewsText } from "../../text/detail-views.ts";
import { aside, separator } from "../../../text/join.ts";

/** An address as it was typed, with its prefix length if it has one. */
export interface ParsedAddress {
  readonly address: number;
  readonly prefix: number | undefined;
}

/** The address, or a sentence that says what is wrong with the text. */
export function readAddress(text: string): ParsedAddress | string {
  const [ip, prefix, ...rest] = text.trim().split("/");
  const address = parseIpv4(ip);
  const large = ip.split(".").find((part) => /^\d+$/.test(part) && Number(part) > 255);
  if (large !== undefined) return detailViewsText.tooLarge({ number: large });
  if (address === undefined) return detailViewsText.notAnAddress();
  if (prefix === undefined) return { address, prefix };
  if (rest.length > 0 || !/^\d{1,2}$/.test(prefix) || Number(prefix) > 32) return detailViewsText.notAPrefix();
  return { address, prefix: Number(prefix) };
}

export function toDottedDecimal(address: number): string {
  return [24, 16, 8, 0].map((shift) => (address >>> shift) & 255).join(".");
}

export function maskOf(prefix: number): number {
  return 2 ** 32 - 2 ** (32 - prefix);
}

export function networkOf(address: number, prefix: number): number {
  return address - (address % 2 ** (32 - prefix));
}

const CLASS_BITS = { A: "0", B: "10", C: "110", D: "1110", E: "1111" };

export function factsOf({ address, prefix }: ParsedAddress): readonly (readonly [string, string])[] {
  const ip = toDottedDecimal(address);
  const block = specialBlockOf(ip);
  const historical = classOf(ip) ?? "A";
  const bits = CLASS_BITS[historical];
  // facts.test.ts checks that the catalog has every name of the registry.
  const use =
    block &&
    detailViewsText[`block.${block.name}` as keyof typeof detailViewsText]() +
      aside(block.cidr + separator("comma") + block.rfc);
  const general = [
    [detailViewsText.use(), use ?? detailViewsText.public()],
    [detailViewsText.historicalClass(), detailViewsText.classBits({ name: historical, bits, count: bits.length })],
  ] as const;
  if (prefix === undefined) return general;
  const first = networkOf(address, prefix);
  const size = 2 ** (32 - prefix);
  const count = (value: number): string => value.toLocaleString("en");
  // A /31 (RFC 3021) and a /32 have neither a network nor a broadcast address.
  const addresses = prefix > 30 ? count(size) : detailViewsText.forHosts({ all: count(size), usable: count(size - 2) });
  return [
    [detailViewsText.networkAddress(), `${toDottedDecimal(first)}/${prefix}`],
    [detailViewsText.range(), `${toDottedDecimal(first)} – ${toDottedDecimal(first + size - 1)}`],
    [detailViewsText.addresses(), addresses],
    ...general,
  ];
}
