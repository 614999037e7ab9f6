import { useLocation } from "@docusaurus/router";
import { useBookPage } from "@site/src/ui/contents/use-chapter.ts";
import { useSaveReadingPosition } from "@site/src/ui/contents/reading-position.ts";
import { useForwarding } from "@site/src/features/book/chapter/use-forwarding.ts";
import { ChapterDock } from "@site/src/features/book/dock/chapter-dock.tsx";
import { MistakeButton } from "@site/src/workbench/mistake/mistake-button.tsx";
import type { ReactNode } from "react";

/** No page has the tags or edit links that Docusaurus shows here. The dock takes the place, so that it follows the text for a screen reader. */
export default function DocItemFooter(): ReactNode {
  const chapter = useBookPage();
  return chapter === undefined ? null : <OpenChapter key={chapter.id} id={chapter.id} />;
}

function OpenChapter({ id }: { readonly id: string }): ReactNode {
  useForwarding(id);
  useSaveReadingPosition(id, useLocation());
  return (
    <>
      <footer className="margin-top--lg">
        <MistakeButton />
      </footer>
      <ChapterDock chapter={id} />
    </>
  );
}
