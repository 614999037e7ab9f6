import Layout from "@theme/Layout";
import type { ReactNode } from "react";
import { ProgressScreen } from "../features/progress/progress-screen.tsx";
import { bookText } from "../text/book.ts";

export default function StartPage(): ReactNode {
  return (
    <Layout title={bookText.startTitle()} description={bookText.startDescription()}>
      <ProgressScreen route="start" />
    </Layout>
  );
}
