const DIGITS = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

/** The first digits of a hexadecimal text in base 32 (RFC 4648), five bits each. */
export function base32OfHex(hex: string, length: number): string {
  let text = "";
  let bits = 0;
  let count = 0;
  for (const digit of hex) {
    bits = (bits << 4) | Number.parseInt(digit, 16);
    count += 4;
    if (count < 5) continue;
    count -= 5;
    text += DIGITS.charAt((bits >>> count) & 31);
    bits &= (1 << count) - 1;
    if (text.length === length) break;
  }
  return text;
}
