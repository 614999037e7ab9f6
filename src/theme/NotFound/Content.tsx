import Link from "@docusaurus/Link";
import { SearchBar } from "@site/src/features/book/search/search-bar.tsx";
import { bookText } from "@site/src/text/book.ts";
import type { ReactNode } from "react";

export default function NotFoundContent(): ReactNode {
  return (
    <main className="plain-page missing-page">
      <h1>{bookText.missing()}</h1>
      <p>{bookText.missingLead()}</p>
      <SearchBar parameter="find" />
      <Link className="button-main" to="/map/">
        {bookText.contents()}
      </Link>
    </main>
  );
}
