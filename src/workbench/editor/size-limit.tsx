import { type ReactNode, type SyntheticEvent, useState } from "react";
import { noticesText } from "../../text/notices.ts";

/** The longest file in an editor. It matches the largest file that `workbook grade` reads. */
export const FILE_LENGTH_MAX: number = 1024 * 1024;

interface Props {
  readonly onEdit: (text: string) => void;
  /** Draws the editor, with a handler that ignores text beyond the limit. */
  readonly children: (onEdit: (text: string) => void) => ReactNode;
}

/** Refuses text beyond the limit before the browser lays it out, which would freeze the tab. */
export function SizeLimit({ onEdit, children }: Props): ReactNode {
  const [isRefused, setRefused] = useState(false);
  const inspect = (event: SyntheticEvent, text: string | null | undefined): void => {
    // In Monaco, React derives some input events from key presses, which carry no text.
    if ((text?.length ?? 0) <= FILE_LENGTH_MAX) return;
    event.preventDefault();
    event.stopPropagation();
    setRefused(true);
  };
  const edit = (text: string): void => {
    setRefused(text.length > FILE_LENGTH_MAX);
    if (text.length <= FILE_LENGTH_MAX) onEdit(text);
  };
  return (
    <div
      className="wb-size-limit"
      onPasteCapture={(event) => inspect(event, event.clipboardData.getData("text/plain"))}
      onDropCapture={(event) => inspect(event, event.dataTransfer.getData("text/plain"))}
      onBeforeInputCapture={(event) => inspect(event, event.nativeEvent.data)}
    >
      {isRefused ? (
        <p className="studio-notice" role="alert">
          {noticesText.tooLarge({ limit: FILE_LENGTH_MAX.toLocaleString("en") })}
        </p>
      ) : null}
      {children(edit)}
    </div>
  );
}
