import type { ReactNode } from "react";
import { labText } from "../../text/lab.ts";
import { stripMarkdown } from "./answer.ts";

interface Props {
  readonly name: string;
  readonly value: string;
  readonly ids: readonly string[];
  readonly labelOf: (id: string) => string;
  readonly isLocked: boolean;
  /** The accessible name, where there is no visible label, as in a table cell. */
  readonly label?: string | undefined;
  readonly onChange: (id: string) => void;
}

/** A native `<select>` for choosing one id. */
export function IdSelect({ name, value, ids, labelOf, isLocked, label, onChange }: Props): ReactNode {
  return (
    <select
      name={name}
      value={value}
      disabled={isLocked}
      aria-label={label}
      onChange={(event) => onChange(event.target.value)}
    >
      <option value="">{label === undefined ? labText.choose() : "–"}</option>
      {ids.map((id) => (
        <option key={id} value={id}>
          {stripMarkdown(labelOf(id))}
        </option>
      ))}
    </select>
  );
}
