import { type ReactNode, useState } from "react";
import { bookText } from "../../../text/book.ts";
import { labIndexText } from "../text/lab-index.ts";
import { type BookPage, DIFFICULTIES } from "../../../ui/contents/book.ts";
import { book } from "../../../ui/contents/contents.ts";
import { course, labItems } from "../../../ui/contents/course.ts";
import type { LabItem } from "../../../ui/contents/series.ts";
import { shortTitle } from "../../../ui/contents/short-title.ts";
import { useFilter } from "../../../ui/use-filter.ts";
import { useProgress } from "../../../ui/use-progress.ts";
import { isFoundBy, LAB_STATES, stateOf } from "./lab-row.tsx";
import { Subject } from "./subject.tsx";
import { useIsHydrated } from "../../../ui/loading/use-is-hydrated.ts";
import "./lab-index.css";

/** The value of a filter that lets everything through. */
const ANY = "";

/** The deep dives come after the other parts. */
function groups(): readonly { readonly title: string; readonly pages: readonly BookPage[] }[] {
  const core = book.parts.filter(({ division }) => division !== "deep-dives");
  const deepDives = book.parts.filter(({ division }) => division === "deep-dives");
  return [
    ...core.map(({ title, chapters }) => ({ title, pages: chapters })),
    { title: bookText.outages(), pages: book.outages },
    ...deepDives.map((part) => ({ title: bookText.deepDivePart({ part: part.title }), pages: part.chapters })),
    { title: bookText.appendices(), pages: book.appendices },
  ];
}

/** The labs by subject, with filters. */
export function LabIndex(): ReactNode {
  const isLive = useIsHydrated();
  const { progress } = useProgress();
  const [subject, setSubject] = useFilter("subject");
  const [difficulty, setDifficulty] = useFilter("difficulty");
  const [state, setState] = useFilter("state");
  // The filter uses the progress at the time of its choice, or starting a lab would hide that lab.
  const [stateFilter, setStateFilter] = useState({ state, progress });
  if (stateFilter.state !== state) setStateFilter({ state, progress });
  const [query, setQuery] = useFilter("text");
  const isSearching = query.trim() !== "";
  // A search finds a level itself, and not its series.
  const candidates: readonly LabItem[] = isSearching ? course.labs.filter((lab) => isFoundBy(query, lab)) : labItems;
  const matches = candidates
    .filter((lab) => subject === ANY || lab.page === subject)
    .filter((lab) => difficulty === ANY || lab.difficulty === difficulty)
    .filter((lab) => stateFilter.state === ANY || stateOf(stateFilter.progress, lab) === stateFilter.state);
  const subjects = groups()
    .flatMap(({ pages }) => pages)
    .filter(({ id }) => labItems.some((lab) => lab.page === id));
  const byPage = new Map(subjects.map(({ id }) => [id, matches.filter((lab) => lab.page === id)]));
  const isFiltered = isSearching || matches.length < labItems.length;
  const found = matches.flatMap((lab) => lab.levels ?? [lab]);
  const levels = found.filter(({ level }) => level !== undefined).length;
  return (
    <div className="lab-index" data-pagefind-ignore="">
      <form className="claim-filter" role="search" onSubmit={(event) => event.preventDefault()}>
        <label>
          {labIndexText.search()}
          <input
            type="search"
            value={query}
            autoComplete="off"
            disabled={!isLive}
            onChange={(event) => setQuery(event.target.value)}
          />
        </label>
        <Filter
          label={labIndexText.subject()}
          options={subjects.map(({ id, title }) => [id, shortTitle(title)])}
          value={subject}
          onChange={setSubject}
        />
        <Filter
          label={labIndexText.difficulty()}
          options={DIFFICULTIES.map((id) => [id, labIndexText[id as keyof typeof labIndexText]()])}
          value={difficulty}
          onChange={setDifficulty}
        />
        <Filter
          label={labIndexText.progress()}
          options={LAB_STATES.map((id) => [id, labIndexText[id]()])}
          value={state}
          onChange={setState}
        />
        <output>
          {labIndexText.labs({ count: found.length - levels })} · {labIndexText.levels({ count: levels })}
        </output>
      </form>
      {found.length === 0 ? <p>{labIndexText.noMatch()}</p> : null}
      {groups().map(({ title, pages }) => {
        const shown = pages.filter(({ id }) => (byPage.get(id) ?? []).length > 0);
        return shown.length === 0 ? null : (
          <section key={title}>
            <h2>{title}</h2>
            <ul className="lab-subjects">
              {shown.map((page) => (
                <Subject key={page.id} page={page} labs={byPage.get(page.id) ?? []} isFiltered={isFiltered} />
              ))}
            </ul>
          </section>
        );
      })}
    </div>
  );
}

interface FilterProps {
  readonly label: string;
  readonly options: readonly (readonly [value: string, label: string])[];
  readonly value: string;
  readonly onChange: (value: string) => void;
}

function Filter({ label, options, value: chosen, onChange }: FilterProps): ReactNode {
  const isLive = useIsHydrated();
  return (
    <label>
      {label}
      <select value={chosen} autoComplete="off" disabled={!isLive} onChange={(event) => onChange(event.target.value)}>
        <option value={ANY}>{labIndexText.any()}</option>
        {options.map(([value, text]) => (
          <option key={value} value={value}>
            {text}
          </option>
        ))}
      </select>
    </label>
  );
}
