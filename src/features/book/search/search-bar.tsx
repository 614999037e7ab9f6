import Link from "@docusaurus/Link";
import useBaseUrl from "@docusaurus/useBaseUrl";
import { type FocusEvent, type KeyboardEvent, type ReactNode, useCallback, useEffect, useRef, useState } from "react";
import { searchText } from "../text/search.ts";
import type { SearchHit, SearchIndex } from "./find-pages.ts";
import { isComposing } from "../../../ui/input-method.ts";

/** Search over all chapters. The index is loaded with the first letter typed; it exists in a built site only. */
export function SearchBar(): ReactNode {
  const frame = useRef<HTMLDivElement>(null);
  const field = useRef<HTMLInputElement>(null);
  const { hits, status, search, clear } = useSearch();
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
  const onKey = (event: KeyboardEvent<HTMLInputElement>): void => {
    // The browser would empty the field on an Escape that only cancels a composition.
    if (isComposing(event.nativeEvent)) return event.key === "Escape" ? event.preventDefault() : undefined;
    if (event.key === "Enter") frame.current?.querySelector("a")?.click();
    if (event.key !== "Escape") return;
    event.currentTarget.value = "";
    clear();
  };
  const label = searchText.label();
  return (
    <div ref={frame} className="search" onBlur={onBlur}>
      <input
        type="search"
        placeholder={label}
        aria-label={label}
        onChange={(event) => search(event.target.value)}
        onFocus={(event) => search(event.target.value)}
        onKeyDown={onKey}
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
  readonly clear: () => void;
}

const TYPING_PAUSE_MILLIS = 200;
const NO_RESULTS = { hits: [], status: "" } as const;

function useSearch(): Search {
  const base = useBaseUrl("/pagefind/");
  const index = useRef<Promise<SearchIndex> | undefined>(undefined);
  const failures = useRef(0);
  /** Lets a response be dropped if the reader has since cleared or changed the query. */
  const latestRequest = useRef(0);
  const [results, setResults] = useState<Pick<Search, "hits" | "status">>(NO_RESULTS);
  const clear = useCallback(() => {
    latestRequest.current += 1;
    setResults(NO_RESULTS);
  }, []);
  const find = async (text: string): Promise<void> => {
    const request = (latestRequest.current += 1);
    try {
      const { findPages, openIndex } = await import("./find-pages.ts");
      index.current ??= openIndex(base, failures.current);
      const [opened] = await Promise.all([
        index.current,
        new Promise((resolve) => setTimeout(resolve, TYPING_PAUSE_MILLIS)),
      ]);
      if (request !== latestRequest.current) return;
      const hits = await findPages(opened, text);
      if (request !== latestRequest.current) return;
      // Pagefind reports a part of its index that did not load as no results.
      const status =
        hits.length === 0 && !navigator.onLine ? searchText.noneOffline() : searchText.found({ count: hits.length });
      setResults({ hits, status });
    } catch {
      index.current = undefined;
      failures.current += 1;
      if (request === latestRequest.current) setResults({ hits: [], status: whyUnavailable() });
    }
  };
  return { ...results, clear, search: (text) => (text.trim() === "" ? clear() : void find(text)) };
}

function whyUnavailable(): string {
  if (process.env["NODE_ENV"] !== "production") return searchText.missing();
  return navigator.onLine ? searchText.notLoaded() : searchText.offline();
}

function Marked({ parts }: { readonly parts: readonly string[] }): ReactNode {
  // oxlint-disable-next-line react/no-array-index-key
  return parts.map((part, index) => (index % 2 === 1 ? <mark key={index}>{part}</mark> : part));
}
