import Layout from "@theme/Layout";
import type { ReactNode } from "react";
import { CoreProgress } from "../features/book/lab-index/core-progress.tsx";
import { LabIndex } from "../features/book/lab-index/lab-index.tsx";
import { labIndexText } from "../features/book/text/lab-index.ts";

export default function LabsPage(): ReactNode {
  return (
    <Layout title={labIndexText.title()} description={labIndexText.lead()}>
      <main className="plain-page labs-page">
        <h1>{labIndexText.title()}</h1>
        <p>{labIndexText.lead()}</p>
        <CoreProgress />
        <LabIndex />
      </main>
    </Layout>
  );
}
