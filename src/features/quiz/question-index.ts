import index from "@generated/workbook/default/question-index.json";
import type { ListedQuestion } from "../../ui/contents/book.ts";

/** By `chapter/item`. It lists the whole book, so a chapter loads it only with a quiz's result. */
export const questionIndex = index as Readonly<Record<string, ListedQuestion>>;
