import type { ExplorableCard } from "../../../runtime/protocol/explorable.ts";
import { useData } from "../../../ui/loading/use-card.ts";

export function useExplorableCard(id: string): ExplorableCard {
  return useData(`explorable-${id}`) as ExplorableCard;
}
