import Layout from "@theme/Layout";
import type { ReactNode } from "react";
import { useForwarding } from "../features/book/chapter/use-forwarding.ts";
import { LabIndex } from "../features/book/lab-index/lab-index.tsx";
import { labIndexText } from "../features/book/text/lab-index.ts";
import { Standing } from "../features/progress/standing.tsx";

export default function LabsPage(): ReactNode {
  // This page opens an offered lab itself. The progress page has the retired ones.
  useForwarding("labs", "/progress/");
  return (
    <Layout title={labIndexText.title()} description={labIndexText.lead()}>
      <main className="plain-page labs-page">
        <h1>{labIndexText.title()}</h1>
        <p>{labIndexText.lead()}</p>
        <Standing />
        <LabIndex />
      </main>
    </Layout>
  );
}
