import { useHistory, useLocation } from "@docusaurus/router";
import useBaseUrl from "@docusaurus/useBaseUrl";
import {
  type FocusEvent,
  type KeyboardEvent,
  type ReactNode,
  useEffect,
  useEffectEvent,
  useRef,
  useState,
} from "react";
import { flushSync } from "react-dom";
import { isComposing } from "../../../ui/input-method.ts";
import { searchText } from "../text/search.ts";
import { writeSearch } from "./search-address.ts";
import type { Results } from "./search-results.tsx";

const NO_RESULTS: Results = { status: "" };

/**
 * Search over all chapters. The index is loaded with the first letter typed; it exists in a built site only. While the
 * results are open, `parameter` of the address has their text, so that Back, a reload and a link show them again.
 */
export function SearchBar({ parameter = "search" }: { readonly parameter?: string }): ReactNode {
  const frame = useRef<HTMLDivElement>(null);
  const field = useRef<HTMLInputElement>(null);
  const directory = useBaseUrl("/pagefind/");
  const [{ status, list }, setResults] = useState(NO_RESULTS);
  /** Lets a response be dropped if the reader has since cleared or changed the query. */
  const latestRequest = useRef(0);
  const hide = (): void => {
    latestRequest.current += 1;
    setResults(NO_RESULTS);
  };
  const close = (): void => {
    hide();
    writeSearch(parameter, "");
  };
  /** With `then`, it searches without a pause, and does that to the first result. */
  const search = async (then?: "click" | "focus"): Promise<void> => {
    const text = field.current?.value ?? "";
    if (text.trim() === "") return close();
    const request = (latestRequest.current += 1);
    const isWanted = (): boolean => request === latestRequest.current;
    const keep = (): void => writeSearch(parameter, text);
    const results = await import("./search-results.tsx")
      .then(({ findResults }) => findResults({ directory, text, isTyping: !then, isWanted, keep, hide }))
      .catch((): Results => ({ status: whyUnavailable() }));
    if (results === undefined || !isWanted()) return;
    flushSync(() => setResults(results));
    if (then) frame.current?.querySelector("a")?.[then]();
  };
  useArrival(parameter, (text) => {
    if (text === null || field.current === null) return close();
    field.current.value = text;
    void search("focus");
  });
  const closeIfOutside = (target: EventTarget | null): void => {
    if (target instanceof Node && frame.current?.contains(target) !== true) close();
  };
  const onPointerDown = useEffectEvent(({ target }: Event) => closeIfOutside(target));
  // The reader may have typed before hydration.
  const catchUp = useEffectEvent(() => document.activeElement === field.current && search());
  useEffect(() => {
    void catchUp();
    document.addEventListener("pointerdown", onPointerDown);
    return () => {
      latestRequest.current += 1;
      document.removeEventListener("pointerdown", onPointerDown);
    };
  }, []);
  // A blur without a related target may be a click on a result, because some browsers do not focus links.
  const onBlur = ({ relatedTarget }: FocusEvent): void => closeIfOutside(relatedTarget);
  const onKey = (event: KeyboardEvent): void => {
    const { key, target } = event;
    const input = field.current;
    // The browser would empty the field on an Escape that only cancels a composition.
    if (input === null || isComposing(event.nativeEvent)) return key === "Escape" ? event.preventDefault() : undefined;
    if (key === "Escape") {
      input.value = "";
      input.focus();
      return close();
    }
    if (key === "ArrowDown" || key === "ArrowUp") event.preventDefault();
    // The list may still be that of an earlier text.
    if (target === input && (key === "Enter" || key === "ArrowDown")) void search(key === "Enter" ? "click" : "focus");
  };
  const label = searchText.label();
  return (
    <div ref={frame} className="search" role="presentation" onBlur={onBlur} onKeyDown={onKey}>
      <input
        type="search"
        placeholder={label}
        aria-label={label}
        onChange={() => void search()}
        onFocus={() => void search()}
        ref={field}
      />
      <span role="status" className={list !== undefined || status === "" ? "visually-hidden" : "search-said"}>
        {status}
      </span>
      {list}
    </div>
  );
}

/**
 * Reports each visit, with the text in its address. A link inside the site has none: it could only have copied one from
 * the router, which does not know that the search was closed.
 */
function useArrival(parameter: string, onArrive: (text: string | null) => void): void {
  const history = useHistory();
  const visit = useLocation();
  const arrive = useEffectEvent(({ search }: typeof visit) =>
    onArrive(history.action === "POP" ? new URLSearchParams(search).get(parameter) : null),
  );
  useEffect(() => arrive(visit), [visit]);
}

function whyUnavailable(): string {
  if (process.env["NODE_ENV"] !== "production") return searchText.missing();
  return navigator.onLine ? searchText.notLoaded() : searchText.offline();
}
