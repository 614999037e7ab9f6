import Layout from "@theme/Layout";
import type { ReactNode } from "react";
import { FreePlayground } from "../features/playground/free-playground.tsx";
import { playgroundText } from "../features/playground/text/playground.ts";

/** A cluster without a task. */
export default function PlaygroundPage(): ReactNode {
  return (
    <Layout title={playgroundText.title()} description={playgroundText.description()} noFooter>
      <main>
        <FreePlayground />
      </main>
    </Layout>
  );
}
