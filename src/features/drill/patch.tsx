import { type DrillPatch, savedPatch } from "@workbook/labs";
import type { ReactNode } from "react";
import { drillText } from "./text/drill.ts";
import { copyToClipboard } from "../../ui/clipboard.ts";
import { download } from "../../ui/download.ts";
import { useNotice } from "../../ui/use-notice.ts";
import { resultText, Sentence } from "./sentence.tsx";

export function downloadPatch(text: string, patches: readonly DrillPatch[]): void {
  download("drill-patch.yaml", savedPatch(text, patches, resultText), "application/yaml");
}

/** What a patch changes, in words and as YAML. Without `onApply`, it has been applied. */
export function Patch({ patch, onApply }: { readonly patch: DrillPatch; readonly onApply?: () => void }): ReactNode {
  const [status, setStatus] = useNotice();
  const copy = async (): Promise<void> =>
    setStatus(
      (await copyToClipboard(savedPatch(patch.text, [patch], resultText))) ? drillText.copied() : drillText.notCopied(),
    );
  return (
    <div className="drill-patch">
      <div>
        <h3>{drillText.fix()}</h3>
        <ul>
          {[...patch.changes, ...(patch.caveats ?? [])].map((change, index) => (
            <li key={index}>
              <Sentence of={change} />
            </li>
          ))}
        </ul>
        <div className="drill-buttons">
          {onApply === undefined ? null : (
            <button type="button" className="button-main" onClick={onApply}>
              {drillText.apply()}
            </button>
          )}
          <button type="button" onClick={() => void copy()}>
            {drillText.copy()}
          </button>
          <button type="button" onClick={() => downloadPatch(patch.text, [patch])}>
            {drillText.download()}
          </button>
          <small role="status">{status}</small>
        </div>
        <small>{onApply === undefined ? drillText.patchUse() : drillText.tested()}</small>
      </div>
      <pre tabIndex={0} role="group" aria-label={drillText.patch()}>
        {patch.text}
      </pre>
    </div>
  );
}
