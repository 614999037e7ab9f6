import Link from "@docusaurus/Link";
import useBaseUrl from "@docusaurus/useBaseUrl";
import { type FocusEvent, type KeyboardEvent, type ReactNode, useCallback, useEffect, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { searchText } from "../text/search.ts";
import type { SearchHit } from "./find-pages.ts";
import { isComposing } from "../../../ui/input-method.ts";

/** Search over all chapters. The index is loaded with the first letter typed; it exists in a built site only. */
export function SearchBar(): ReactNode {
  const frame = useRef<HTMLDivElement>(null);
  const field = useRef<HTMLInputElement>(null);
  const { hits, status, search, searchNow, clear } = useSearch();
  // The reader may have typed before hydration.
  useEffect(() => {
    if (document.activeElement === field.current) search(field.current?.value ?? "");
    // oxlint-disable-next-line react-hooks/exhaustive-deps
  }, []);
  useEffect(() => {
    const clearIfOutside = ({ target }: Event): void => {
      if (target instanceof Node && frame.current?.contains(target) !== true) clear();
    };
    document.addEventListener("pointerdown", clearIfOutside);
    return () => document.removeEventListener("pointerdown", clearIfOutside);
  }, [clear]);
  // A blur without a related target may be a click on a result, because some browsers do not focus links.
  const onBlur = ({ relatedTarget }: FocusEvent): void => {
    if (relatedTarget !== null && frame.current?.contains(relatedTarget) !== true) clear();
  };
  const links = (): readonly HTMLElement[] => [...(frame.current?.querySelectorAll("a") ?? [])];
  const onKey = (event: KeyboardEvent): void => {
    const { key, target } = event;
    const input = field.current;
    // The browser would empty the field on an Escape that only cancels a composition.
    if (input === null || isComposing(event.nativeEvent)) return key === "Escape" ? event.preventDefault() : undefined;
    if (key === "Escape") {
      input.value = "";
      input.focus();
      return clear();
    }
    if (key === "ArrowDown" || key === "ArrowUp") event.preventDefault();
    if (target === input) {
      // The list may still be that of an earlier text.
      if (key === "Enter") searchNow(input.value, () => links()[0]?.click());
      if (key === "ArrowDown") searchNow(input.value, () => links()[0]?.focus());
      return;
    }
    const at = links().indexOf(target as HTMLElement);
    if (key === "ArrowDown") links()[at + 1]?.focus();
    if (key === "ArrowUp") (links()[at - 1] ?? input).focus();
  };
  const label = searchText.label();
  return (
    <div ref={frame} className="search" role="presentation" onBlur={onBlur} onKeyDown={onKey}>
      <input
        type="search"
        placeholder={label}
        aria-label={label}
        onChange={(event) => search(event.target.value)}
        onFocus={(event) => search(event.target.value)}
        ref={field}
      />
      <span role="status" className={hits.length > 0 || status === "" ? "visually-hidden" : "search-said"}>
        {status}
      </span>
      {hits.length === 0 ? null : (
        <ul className="search-results">
          {hits.map((page) => (
            <li key={page.url}>
              <Link to={page.url} autoAddBaseUrl={false} onClick={clear}>
                <strong>{page.title}</strong>
                {page.section === undefined ? null : <em>{page.section}</em>}
                <span>
                  <Marked parts={page.excerpt} />
                </span>
              </Link>
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}

interface Search {
  readonly hits: readonly SearchHit[];
  readonly status: string;
  readonly search: (text: string) => void;
  /** Searches without a pause, and calls `then` once the results are shown, unless the text has changed by then. */
  readonly searchNow: (text: string, then: () => void) => void;
  readonly clear: () => void;
}

const TYPING_PAUSE_MILLIS = 200;
const NO_RESULTS = { hits: [], status: "" } as const;

function useSearch(): Search {
  const base = useBaseUrl("/pagefind/");
  /** Lets a response be dropped if the reader has since cleared or changed the query. */
  const latestRequest = useRef(0);
  const [results, setResults] = useState<Pick<Search, "hits" | "status">>(NO_RESULTS);
  const clear = useCallback(() => {
    latestRequest.current += 1;
    setResults(NO_RESULTS);
  }, []);
  const find = async (text: string, then?: () => void): Promise<void> => {
    if (text.trim() === "") return clear();
    const request = (latestRequest.current += 1);
    try {
      const { currentSearch } = await import("./current-index.ts");
      const [findPages] = await Promise.all([
        currentSearch(base),
        new Promise((resolve) => setTimeout(resolve, then === undefined ? TYPING_PAUSE_MILLIS : 0)),
      ]);
      if (request !== latestRequest.current) return;
      const hits = await findPages(text);
      if (request !== latestRequest.current) return;
      // Pagefind reports a part of its index that did not load as no results.
      const status =
        hits.length === 0 && !navigator.onLine ? searchText.noneOffline() : searchText.found({ count: hits.length });
      flushSync(() => setResults({ hits, status }));
      then?.();
    } catch {
      if (request === latestRequest.current) setResults({ hits: [], status: whyUnavailable() });
    }
  };
  return { ...results, clear, search: (text) => void find(text), searchNow: (text, then) => void find(text, then) };
}

function whyUnavailable(): string {
  if (process.env["NODE_ENV"] !== "production") return searchText.missing();
  return navigator.onLine ? searchText.notLoaded() : searchText.offline();
}

function Marked({ parts }: { readonly parts: readonly string[] }): ReactNode {
  // oxlint-disable-next-line react/no-array-index-key
  return parts.map((part, index) => (index % 2 === 1 ? <mark key={index}>{part}</mark> : part));
}
