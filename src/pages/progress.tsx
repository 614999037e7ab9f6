import Layout from "@theme/Layout";
import type { ReactNode } from "react";
import { ProgressScreen } from "../components/progress/progress-screen.tsx";
import { progressText } from "../text/progress.ts";

export default function ProgressPage(): ReactNode {
  return (
    <Layout title={progressText.title()} description={progressText.description()}>
      <ProgressScreen route="progress" />
    </Layout>
  );
}
