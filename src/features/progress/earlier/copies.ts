// The copies of a learner's work on a retired lab, and their download.
import { enteredLines } from "../../../runtime/protocol/command-log.ts";
import type { LabMoment } from "../../../runtime/protocol/moment.ts";
import type { SavedMoment } from "../../../runtime/storage/moment-store.ts";
import { type BestWork, isSameWork, type LabProgress, versionsOf } from "../../../runtime/storage/progress.ts";
import { type ArchivedWork, combinedArchive } from "../../../workbench/files/work-archive.ts";

export interface WorkCopy extends Pick<BestWork, "files" | "answers" | "commands"> {
  readonly kind: "best" | "latest" | "terminal" | "link";
  readonly version: number;
}

/** Each different copy in this browser. The first is the one to hand in. */
export function copiesOf(lab: LabProgress | undefined, cluster: SavedMoment | undefined): readonly WorkCopy[] {
  const versions = versionsOf(lab).toSorted((one, other) => Number(other.passed) - Number(one.passed));
  const saved = versions.flatMap(({ version, best, files, answers, commands = [] }): readonly WorkCopy[] => [
    ...(best === undefined ? [] : [{ ...best, kind: "best", version } as const]),
    { kind: "latest", version, files, answers, commands },
  ]);
  const all = [...saved, ...(cluster === undefined ? [] : [copyOfCluster(cluster)])].filter(hasContent);
  return all.filter((copy, index) => all.findIndex((other) => isSameWork(copy, other)) === index);
}

function hasContent({ files, answers, commands }: WorkCopy): boolean {
  return Object.keys({ ...files, ...answers }).length + commands.length > 0;
}

function copyOfCluster({ moment, draft }: SavedMoment): WorkCopy {
  const copy = copyOfMoment(moment, "terminal");
  return draft === undefined ? copy : { ...copy, files: { ...copy.files, "open-in-editor.txt": draft.text } };
}

/** What was typed, and the last text of each file that an editor wrote. */
export function copyOfMoment({ version, typed, inputs, answers = {} }: LabMoment, kind: WorkCopy["kind"]): WorkCopy {
  const written = inputs.flatMap((input, index): readonly (readonly [string, string])[] => {
    if (input.kind === "file")
      return input.text === null ? [] : [[input.path.replace(/^\/(?:home\/learner\/)?/, ""), input.text]];
    return input.kind === "command" && input.edited !== undefined ? [[`edit-${index + 1}.txt`, input.edited]] : [];
  });
  const commands = enteredLines(typed.filter(({ command }) => command !== 0).map(({ line }) => line));
  return { kind, version, files: Object.fromEntries(written), answers, commands };
}

/** Each lab's first copy is where `workbook grade` reads it. The others are below `other-copies`, without a marker. */
export function archiveOfCopies(labs: ReadonlyMap<string, readonly WorkCopy[]>): Uint8Array<ArrayBuffer> {
  return combinedArchive(
    [...labs].flatMap(([id, copies]) =>
      copies.map((copy, index): ArchivedWork => {
        const { kind, version } = copy;
        const lab = { id, version };
        return index === 0 ? [lab, copy] : [lab, copy, `other-copies/${id.replace("/", ".")}/${kind}-${version}`];
      }),
    ),
  );
}
