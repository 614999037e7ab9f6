import type { ReactNode } from "react";
import type { Source } from "./sources.ts";

interface Props {
  readonly kind: "files" | "directory";
  readonly onChoose: (sources: readonly Source[]) => void;
  readonly children: ReactNode;
}

/** A button that opens the browser's dialog. One dialog cannot offer both files and directories. */
export function ChooseFiles({ kind, onChoose, children }: Props): ReactNode {
  return (
    <label className="button-quiet">
      {children}
      <input
        type="file"
        multiple
        {...(kind === "directory" ? { webkitdirectory: "" } : {})}
        className="visually-hidden"
        onChange={({ target }) => {
          const files = [...(target.files ?? [])];
          target.value = "";
          if (files.length > 0) onChoose(files);
        }}
      />
    </label>
  );
}
