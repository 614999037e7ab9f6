/** Whether Go decodes a JSON number as an int64; any other is a float64. Source: sigs.k8s.io/json. */
export function isInt64(value: number): boolean {
  return Number.isInteger(value) && value >= -(2 ** 63) && value < 2 ** 63;
}

/** strconv's 'g' with the shortest digits, as fmt's %v and YAML have it: an exponent from 1e+06 on. */
export function floatText(value: number): string {
  const [mantissa, exponent] = value.toExponential().split("e");
  const power = Number(exponent);
  if (power >= -4 && power < 6) return String(value);
  const digits = String(power < 0 ? -power : power).padStart(2, "0");
  return `${mantissa}e${power < 0 ? "-" : "+"}${digits}`;
}
