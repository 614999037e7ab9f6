import { useEffect, useState } from "react";
import { CUSTOM_LABS_FILE, fetchCustomLabs } from "../../runtime/protocol/custom-labs.ts";
import type { ListedLab } from "../../ui/contents/book.ts";
import { labItems } from "../../ui/contents/course.ts";
import { groupSeries, type LabItem } from "../../ui/contents/series.ts";
import { SITE_ROOT } from "../../ui/site-root.ts";

export type ReportedLab = LabItem<Omit<ListedLab, "difficulty">>;

/** The book's labs, and the teacher's once they have loaded. A series is one item. */
export function useAllLabs(): readonly ReportedLab[] {
  const [custom, setCustom] = useState<readonly ReportedLab[]>([]);
  useEffect(() => {
    fetchCustomLabs(SITE_ROOT + CUSTOM_LABS_FILE)
      .then(({ labs }) =>
        setCustom(
          labs.map(({ card }) => ({
            ...card,
            minutes: card.minutes ?? 0,
            title: card.words.title,
            page: "custom",
            placement: "lesson",
          })),
        ),
      )
      .catch(() => undefined);
  }, []);
  return [...groupSeries(custom), ...labItems];
}
