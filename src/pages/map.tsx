import Layout from "@theme/Layout";
import type { ReactNode } from "react";
import { ProgressScreen } from "../components/progress/progress-screen.tsx";
import { bookText } from "../text/book.ts";

export default function MapPage(): ReactNode {
  return (
    <Layout title={bookText.mapTitle()} description={bookText.mapDescription()}>
      <ProgressScreen route="map" />
    </Layout>
  );
}
