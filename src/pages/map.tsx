import Layout from "@theme/Layout";
import type { ReactNode } from "react";
import { ProgressScreen } from "../features/progress/progress-screen.tsx";
import { bookText } from "../text/book.ts";

export default function MapPage(): ReactNode {
  return (
    <Layout title={bookText.mapTitle()} description={bookText.mapDescription()}>
      <ProgressScreen route="map" />
    </Layout>
  );
}
