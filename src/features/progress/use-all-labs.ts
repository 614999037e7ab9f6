import { useEffect, useState } from "react";
import { CUSTOM_LABS_FILE, fetchCustomLabs } from "../../runtime/protocol/custom-labs.ts";
import type { ListedLab } from "../../ui/contents/book.ts";
import { course } from "../../ui/contents/course.ts";
import { SITE_ROOT } from "../../ui/site-root.ts";

export type ReportedLab = Omit<ListedLab, "minutes" | "difficulty">;

/** The book's labs, and the teacher's once they have loaded. */
export function useAllLabs(): readonly ReportedLab[] {
  const [custom, setCustom] = useState<readonly ReportedLab[]>([]);
  useEffect(() => {
    fetchCustomLabs(SITE_ROOT + CUSTOM_LABS_FILE)
      .then(({ labs }) =>
        setCustom(labs.map(({ card }) => ({ ...card, title: card.words.title, page: "custom", placement: "lesson" }))),
      )
      .catch(() => undefined);
  }, []);
  return [...custom, ...course.labs];
}
