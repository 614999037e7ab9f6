import type { KeyboardEvent, MouseEvent, ReactNode } from "react";
import { listSnippets } from "../model/editing/snippets.ts";
import { levelFrameText } from "../text/level-frame.ts";
import { levelText } from "../text/level.ts";
import { drawLines } from "./example-lines.tsx";
import { type ExampleTarget, insertExample } from "./insert-example.ts";

interface Props {
  readonly text: string;
  /** Absent until the level runs. */
  readonly target: ExampleTarget | undefined;
}

/** Shows an example of the field or the command that is new in a level. A click on a part of it inserts that part. */
export function LevelExample({ text, target }: Props): ReactNode {
  return (
    <figure className="level-example">
      <figcaption>
        {levelFrameText.example()} <small>{levelText.insertExample()}</small>
      </figcaption>
      <pre>
        {listSnippets(text).map((snippet, index) => (
          <Snippet key={index} text={snippet} target={target} />
        ))}
      </pre>
    </figure>
  );
}

/** One part of the example. It is not a `button` element, because the text of one cannot be selected and copied. */
function Snippet({ text, target }: Props): ReactNode {
  const insert = (): void => target && insertExample(target, text);
  const click = ({ currentTarget }: MouseEvent): void => {
    const selection = getSelection();
    const isSelectingText = selection?.isCollapsed === false && currentTarget.contains(selection.focusNode);
    if (!isSelectingText) insert();
  };
  const press = (event: KeyboardEvent): void => {
    if (event.key !== "Enter" && event.key !== " ") return;
    event.preventDefault();
    insert();
  };
  const isOnlyComment = text.startsWith("#") && !text.includes("\n");
  if (isOnlyComment) return <span className="level-comment">{drawLines(text)}</span>;
  return (
    <span role="button" tabIndex={0} title={levelText.insertExample()} onClick={click} onKeyDown={press}>
      {drawLines(text)}
    </span>
  );
}
