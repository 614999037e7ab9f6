/** A line to show, with the index of the line of output that it comes from. */
export interface FittedLine {
  readonly text: string;
  readonly source: number;
}

type Column = readonly string[];

const GAP = "  ";
/** Events are sentences, which wrap. */
const TABLE_HEADER = /^(?!.*MESSAGE$)[A-Z][A-Z -]* {2,}[A-Z]{2}/;
const HEADING_START = /(?<=^| {2})\S/g;

/**
 * Fits a table into `width` characters, with each value under its heading. The gaps shrink, and the columns that
 * still do not fit continue below. Any other output stays as it is.
 */
export function fitTable(output: readonly string[], width: number): readonly FittedLine[] {
  const columns = output.some((line) => line.length > width) ? splitColumns(output) : [];
  const [names, ...others] = columns;
  if (names === undefined) return output.map((text, source) => ({ text, source }));
  const fits = (band: readonly Column[]): boolean => joinRow(band, 0).length <= width;
  let band = [names];
  const bands = [band];
  for (const column of others) {
    if (!fits([...band, column])) {
      band = output.length > 2 && fits([names, column]) ? [names] : [];
      bands.push(band);
    }
    band.push(column);
  }
  return bands.flatMap((shown) => output.map((_, source) => ({ text: joinRow(shown, source).trimEnd(), source })));
}

function joinRow(columns: readonly Column[], row: number): string {
  return columns.map((cells) => cells[row]).join(GAP);
}

/** The cells of a column are padded to one length. */
function splitColumns(output: readonly string[]): readonly Column[] {
  const [header] = output;
  if (header === undefined || !TABLE_HEADER.test(header)) return [];
  const starts = Array.from(header.matchAll(HEADING_START), ({ index }) => index).filter((start) =>
    output.every((line) => line.slice(start - GAP.length, start).trim() === ""),
  );
  return starts.map((start, index) => {
    const cells = output.map((line) => line.slice(start, starts[index + 1]).trimEnd());
    const length = Math.max(...cells.map((cell) => cell.length));
    return cells.map((cell) => cell.padEnd(length));
  });
}
