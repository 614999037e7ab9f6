import { type Answer, type Column, givenIn, isMatrix, type Prediction } from "@workbook/labs";
import type { ReactNode } from "react";
import { aside, separator } from "../../text/join.ts";
import { Inline } from "../prose.tsx";
import { labText } from "../../text/lab.ts";
import { type AnswerProps, listIn, partIn, recordIn, stripMarkdown, textIn } from "./answer.ts";
import { IdSelect } from "./id-select.tsx";

type Table = Extract<Prediction, { readonly kind: "table" }>;

interface Props extends AnswerProps {
  readonly table: Table;
}

/** A cell for every row and column. On a narrow screen each row becomes a list of its cells, every one with its column's name. */
export function AnswerTable(props: Props): ReactNode {
  const { table, labelledBy, labelOf } = props;
  return (
    <table className={isMatrix(table) ? "answer-table is-matrix" : "answer-table"} aria-labelledby={labelledBy}>
      <thead>
        <tr>
          <th scope="col">
            <span className="visually-hidden">{labText.row()}</span>
          </th>
          {table.columns.map(({ id }) => (
            <th key={id} scope="col">
              <Inline text={labelOf(id)} />
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {table.rows.map((row) => (
          <tr key={row}>
            <th scope="row">
              <Inline text={labelOf(row)} />
            </th>
            {table.columns.map((column) => (
              <td key={column.id} data-column={stripMarkdown(labelOf(column.id))}>
                <TableCell {...props} row={row} column={column} />
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

interface CellProps extends Props {
  readonly row: string;
  readonly column: Column;
}

function TableCell(props: CellProps): ReactNode {
  const { name, table, row, column, value, isLocked, labelOf, onAnswer } = props;
  const given = givenIn(table, row, column.id);
  if (given !== undefined) return <Inline text={given} />;
  if (isMatrix(table)) return <MarkedCell {...props} />;
  const label = stripMarkdown(labelOf(row)) + separator("colon") + stripMarkdown(labelOf(column.id));
  const cell = textIn(partIn(partIn(value, row), column.id));
  const answer = (text: string): void => onAnswer(withCell(value, row, column.id, text));
  if (column.kind === "choice" || column.kind === "mark") {
    const ids = column.kind === "mark" ? ["yes", "no"] : column.options;
    return (
      <IdSelect
        name={`${name}-${row}-${column.id}`}
        value={cell}
        ids={ids}
        labelOf={labelOf}
        isLocked={isLocked}
        label={label}
        onChange={answer}
      />
    );
  }
  return (
    <input
      type="text"
      size={column.kind === "number" ? 6 : 14}
      autoComplete="off"
      autoCapitalize="off"
      spellCheck={false}
      disabled={isLocked}
      name={`${name}-${row}-${column.id}`}
      aria-label={column.kind === "number" ? label + aside(labText[`unit.${column.unit}`]()) : label}
      value={cell}
      onChange={(event) => answer(event.target.value)}
    />
  );
}

function withCell(value: Answer | undefined, row: string, column: string, text: string): Answer {
  return { ...recordIn(value), [row]: { ...recordIn(partIn(value, row)), [column]: text } };
}

function MarkedCell({ name, table, row, column, value, isLocked, labelOf, onAnswer }: CellProps): ReactNode {
  const marked = listIn(partIn(value, row));
  const isMarked = marked.includes(column.id);
  const toggle = (): void => {
    const next = isMarked ? marked.filter((id) => id !== column.id) : [...marked, column.id];
    const rows = Object.fromEntries(table.rows.map((other) => [other, listIn(partIn(value, other))]));
    onAnswer({ ...rows, [row]: next });
  };
  return (
    <input
      type="checkbox"
      name={`${name}-${row}-${column.id}`}
      checked={isMarked}
      disabled={isLocked}
      aria-label={stripMarkdown(labelOf(row)) + separator("colon") + stripMarkdown(labelOf(column.id))}
      onChange={toggle}
    />
  );
}
