import type { Submission } from "@workbook/labs";
import { type ReactNode, useId, useRef } from "react";
import { isAnswers } from "../runtime/protocol/answers.ts";
import type { BenchCard } from "../runtime/protocol/card.ts";
import { linkTo } from "../ui/use-open-lab.ts";
import { packMoment, unpackMoment } from "../runtime/protocol/moment.ts";
import type { Session } from "../runtime/protocol/session.ts";
import { noticesText } from "../text/notices.ts";
import { workbenchText } from "./text/workbench.ts";
import { copyToClipboard } from "../ui/clipboard.ts";
import { download } from "../ui/download.ts";
import { useNotice } from "../ui/use-notice.ts";
import { DownloadWork } from "./files/download-work.tsx";
import { momentIn } from "./session/use-managed-session.ts";

interface Props {
  readonly card: BenchCard;
  readonly session: Session;
  readonly onReset: () => void;
  /** The view that a link opens with. */
  readonly view: string;
  /** The learner's current answer. Absent where nothing is graded. */
  readonly work?: (() => Promise<Submission>) | undefined;
  /** A level's help, which comes first. It gets a function that closes the menu. */
  readonly help?: ((close: () => void) => ReactNode) | undefined;
  /** More entries at the end of the list. */
  readonly children?: ReactNode;
}

/** The lab's actions: start over, copy a link to this moment, and download a recording or the learner's work. */
export function Menu({ card, session, onReset, view, work, help, children }: Props): ReactNode {
  const [status, setStatus] = useNotice();
  const menu = useRef<HTMLDivElement>(null);
  const share = async (): Promise<void> => {
    const moment = await momentIn(session, card, { isShared: true });
    if (moment === undefined) return;
    const answers = (await work?.())?.answers;
    const hasAnswers = isAnswers(answers) && Object.keys(answers).length > 0;
    const text = await packMoment(hasAnswers ? { ...moment, answers } : moment);
    if ((await unpackMoment(text)) === undefined) return setStatus(noticesText.linkTooLong());
    const link = linkTo(card.id, text, view);
    const isCopied = await copyToClipboard(link);
    setStatus(isCopied ? workbenchText.linkCopied() : link);
  };
  const save = async (): Promise<void> => {
    download(`${card.id.replaceAll("/", ".")}.recording.json`, await session.recording());
    menu.current?.hidePopover();
  };
  const id = useId();
  const label = help === undefined ? workbenchText.actions() : workbenchText.helpAndActions();
  return (
    <div className="studio-menu">
      <button type="button" className="dock-icon" popoverTarget={id} aria-label={label} title={label}>
        ⋯
      </button>
      <div ref={menu} id={id} popover="auto" className="studio-menu-list">
        {help?.(() => document.getElementById(id)?.hidePopover())}
        <button type="button" popoverTarget={id} popoverTargetAction="hide" onClick={onReset}>
          {workbenchText.reset()}
        </button>
        <button type="button" onClick={() => void share()}>
          {workbenchText.copyLink()}
        </button>
        <p role="status">{status}</p>
        <button type="button" onClick={() => void save()}>
          {workbenchText.download()}
        </button>
        {work === undefined ? null : <DownloadWork card={card} work={work} />}
        {children}
      </div>
    </div>
  );
}
