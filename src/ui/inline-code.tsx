import { Fragment, type ReactNode } from "react";

/** The longest word that a phone has room for beside a little text. */
const WORD_LENGTH_MAX = 20;

/** Code within a line. A browser breaks lines at hyphens, and `--force` on two lines reads as `- -force`; a long word in CamelCase may break at its capitals. */
export function InlineCode({ text, color }: { readonly text: string; readonly color?: string | undefined }): ReactNode {
  const parts = text.split(/([^\s-]*-\S*)/);
  return (
    <code data-color={color}>
      {parts.map((part, index) => {
        const isWhole = index % 2 === 1 && part.length <= WORD_LENGTH_MAX;
        return isWhole ? (
          <span key={index} className="whole-word">
            {part}
          </span>
        ) : (
          <Fragment key={index}>{withBreaks(part)}</Fragment>
        );
      })}
    </code>
  );
}

function withBreaks(text: string): ReactNode {
  const isLong = text.split(/\s/).some((word) => word.length > WORD_LENGTH_MAX);
  if (!isLong) return text;
  return text.split(/(?<=[a-z])(?=[A-Z])/).map((part, index) => (
    <Fragment key={index}>
      {index === 0 ? null : <wbr />}
      {part}
    </Fragment>
  ));
}
