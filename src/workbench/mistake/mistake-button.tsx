import useDocusaurusContext from "@docusaurus/useDocusaurusContext";
import type { ReactNode } from "react";
import { labText } from "../../text/lab.ts";
import { storageText } from "../../text/storage.ts";
import { useIsHydrated } from "../../ui/loading/use-is-hydrated.ts";
import { useNotice } from "../../ui/use-notice.ts";
import type { Release, ReportedLab } from "./report-mistake.ts";

/** Reports a mistake in the lab, or else in the page. Every chapter has it, so the rest of its code loads on a click. */
export function MistakeButton({ lab }: { readonly lab?: ReportedLab }): ReactNode {
  const release = useDocusaurusContext().siteConfig.customFields as unknown as Release;
  const [notice, setNotice] = useNotice();
  const isHydrated = useIsHydrated();
  const report = async (): Promise<void> => {
    const code = await import("./report-mistake.ts").catch(() => undefined);
    setNotice(code === undefined ? storageText.notLoaded() : await code.reportMistake(release, lab));
  };
  return (
    <>
      <button type="button" className="button-quiet" disabled={!isHydrated} onClick={() => void report()}>
        {labText.reportMistake()}
      </button>
      <p aria-live="polite">{notice}</p>
    </>
  );
}
