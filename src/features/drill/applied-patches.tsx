import { type DrillInput, type DrillResult, exportedFiles } from "@workbook/labs";
import { type ReactNode, useState } from "react";
import type { Replayer } from "./replayer.ts";
import type { Failure } from "../../runtime/protocol/calls.ts";
import { EXPORT_DIRECTORY, type Exported } from "../../kinds/drill/protocol.ts";
import { drillText } from "./text/drill.ts";
import { download } from "../../ui/download.ts";
import { downloadPatch } from "./patch.tsx";
import { resultText, Sentence } from "./sentence.tsx";

interface Props {
  /** With the patches. */
  readonly input: DrillInput;
  readonly replayer: Replayer;
  /** The patches as one text, once the worker has combined them. */
  readonly text: string | undefined;
  readonly results: readonly DrillResult[];
  readonly onUndo: () => void;
}

/** The ways to take the applied patches along. */
export function AppliedPatches({ input, replayer, text, results, onUndo }: Props): ReactNode {
  const [latest, setLatest] = useState<{ readonly input: DrillInput; readonly answer?: Exported | Failure }>();
  const patches = results.flatMap(({ patch }) => patch ?? []);
  const downloadExport = async (): Promise<void> => {
    setLatest({ input });
    try {
      const [answer, { zipOf }] = await Promise.all([replayer.exportPatch(input), import("./zip.ts")]);
      setLatest({ input, answer });
      if (answer.kind === "failed") return;
      const zip = zipOf(EXPORT_DIRECTORY, exportedFiles(answer, patches, resultText));
      download(`${EXPORT_DIRECTORY}.zip`, zip, "application/zip");
    } catch (error) {
      setLatest({ input, answer: { kind: "failed", message: String(error) } });
    }
  };
  return (
    <>
      <p className="drill-applied">
        <span>{drillText.patched()}</span>
        <button
          type="button"
          className="drill-link"
          disabled={text === undefined}
          onClick={() => downloadPatch(text ?? "", patches)}
        >
          {drillText.downloadApplied()}
        </button>
        <button type="button" className="drill-link" onClick={() => void downloadExport()}>
          {drillText.export()}
        </button>
        <button type="button" className="drill-link" onClick={onUndo}>
          {drillText.undo()}
        </button>
      </p>
      <div className="drill-steps" aria-live="polite">
        {latest?.input === input ? <Steps answer={latest.answer} /> : null}
      </div>
    </>
  );
}

function Steps({ answer }: { readonly answer: Exported | Failure | undefined }): ReactNode {
  if (answer === undefined) return drillText.exporting();
  if (answer.kind === "failed") return drillText.crashed({ cause: answer.message });
  return (
    <>
      {drillText.unpack()}
      <ul>
        {answer.steps.map((step, index) => (
          <li key={index}>
            <Sentence of={step} />
          </li>
        ))}
      </ul>
    </>
  );
}
