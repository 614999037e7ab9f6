import Link from "@docusaurus/Link";
import type { KeyboardEvent, MouseEvent, ReactNode } from "react";
import { searchText } from "../text/search.ts";
import { currentSearch } from "./current-index.ts";
import type { SearchHit } from "./find-pages.ts";
import { addressOf } from "./marked-words.ts";

export interface Results {
  readonly status: string;
  /** Absent if nothing was found. */
  readonly list?: ReactNode;
}

interface Request {
  /** The address of the index. */
  readonly directory: string;
  readonly text: string;
  /** The search then waits for a pause. */
  readonly isTyping: boolean;
  readonly isWanted: () => boolean;
  /** Puts the text into the page's address. */
  readonly keep: () => void;
  readonly hide: () => void;
}

const TYPING_PAUSE_MILLIS = 200;

/** Undefined if the reader has changed the text meanwhile. */
export async function findResults(request: Request): Promise<Results | undefined> {
  const { directory, text, isTyping, isWanted, keep } = request;
  const [findPages] = await Promise.all([
    currentSearch(directory),
    new Promise((resolve) => setTimeout(resolve, isTyping ? TYPING_PAUSE_MILLIS : 0)),
  ]);
  if (!isWanted()) return undefined;
  keep();
  const hits = await findPages(text);
  const status = searchText.found({ count: hits.length });
  // Pagefind reports a part of its index that did not load as no results.
  if (hits.length === 0) return { status: navigator.onLine ? status : searchText.noneOffline() };
  return { status, list: <ResultList hits={hits} keep={keep} hide={request.hide} /> };
}

function ResultList({
  hits,
  keep,
  hide,
}: Pick<Request, "keep" | "hide"> & { readonly hits: readonly SearchHit[] }): ReactNode {
  const open = ({ ctrlKey, metaKey, shiftKey }: MouseEvent): void => {
    // The result opens in another tab or window.
    if (ctrlKey || metaKey || shiftKey) return;
    // A figure on a page of its own rewrites the address.
    keep();
    hide();
    // A phone's keyboard would cover the passage.
    (document.activeElement as HTMLElement | null)?.blur();
  };
  return (
    <ul className="search-results">
      {hits.map((hit) => (
        <li key={hit.url}>
          <Link to={addressOf(hit)} autoAddBaseUrl={false} onClick={open} onKeyDown={moveFocus}>
            <strong>{hit.title}</strong>
            {hit.section === undefined ? null : <em>{hit.section}</em>}
            <span>
              <Marked parts={hit.excerpt} />
            </span>
          </Link>
        </li>
      ))}
    </ul>
  );
}

function moveFocus({ key, currentTarget: link }: KeyboardEvent<HTMLElement>): void {
  const stops = [...(link.closest(".search")?.querySelectorAll<HTMLElement>("input, a") ?? [])];
  if (key === "ArrowDown") stops[stops.indexOf(link) + 1]?.focus();
  if (key === "ArrowUp") stops[stops.indexOf(link) - 1]?.focus();
}

function Marked({ parts }: { readonly parts: readonly string[] }): ReactNode {
  // oxlint-disable-next-line react/no-array-index-key
  return parts.map((part, index) => (index % 2 === 1 ? <mark key={index}>{part}</mark> : part));
}
