import Head from "@docusaurus/Head";
import { useLocation } from "@docusaurus/router";
import index from "@generated/workbook/default/labs.json";
import LayoutProvider from "@theme/Layout/Provider";
import { lazy, type ReactNode, Suspense, useEffect, useState } from "react";
import { Lab } from "../features/lab/lab.tsx";
import { Series } from "../features/lab/series.tsx";
import type { CourseExercises, ListedLab } from "../ui/contents/book.ts";
import { offerLevels, seriesOf } from "../ui/contents/series.ts";
import { lazyComponent } from "../ui/loading/lazy-component.tsx";
import { LoadBoundary } from "../ui/loading/load-boundary.tsx";
import { FreePlayground } from "../features/playground/free-playground.tsx";
import { useCustomLabs } from "../ui/loading/use-card.ts";
import { useIsHydrated } from "../ui/loading/use-is-hydrated.ts";
import { CUSTOM_LABS_FILE } from "../runtime/protocol/custom-labs.ts";
import { FREE_CLUSTER, isFreeCluster } from "../runtime/protocol/free-cluster.ts";
import { playgroundText } from "../features/playground/text/playground.ts";
import { SITE_ROOT } from "../ui/site-root.ts";

const SeriesEnding = lazy(async () => ({
  default: (await import("../features/quiz/interview/series-ending.tsx")).SeriesEnding,
}));

const EarlierWork = lazyComponent(
  async () => (await import("../features/progress/earlier/earlier-work.tsx")).EarlierWork,
);

/** For an iframe: the lab in `?lab=ID`, the ending in `?series=ID`, or else the playground, without the site's navigation. */
export default function EmbedPage(): ReactNode {
  const series = new URLSearchParams(useLocation().search).get("series");
  const content =
    series === null ? (
      <Embedded />
    ) : (
      <LoadBoundary>
        <Suspense>
          <SeriesEnding selected={series} />
        </Suspense>
      </LoadBoundary>
    );
  return (
    <LayoutProvider>
      <Head>
        <meta name="robots" content="noindex" />
      </Head>
      <main className="embed-page">{useIsHydrated() ? content : null}</main>
    </LayoutProvider>
  );
}

function Embedded(): ReactNode {
  const id = useEmbeddedId();
  // A frame with an opaque origin cannot start the worker that runs the cluster.
  if (window.origin === "null") return <Warning>{playgroundText.sandboxed()}</Warning>;
  if (isFreeCluster(id)) return <FreePlayground />;
  const { labs } = index as CourseExercises;
  if (!id.startsWith("custom/")) return <TitledLab id={id} labs={labs} />;
  return (
    <LoadBoundary>
      <Suspense>
        <CustomLab id={id} />
      </Suspense>
    </LoadBoundary>
  );
}

/** Closing the workbench takes the lab out of the address, so the history's entry keeps it for a reload and for Back. */
function useEmbeddedId(): string {
  const entry = useLocation();
  const [id] = useState(() => {
    const kept = (history.state as { readonly embedded?: string } | null)?.embedded;
    return new URLSearchParams(entry.search).get("lab") ?? kept ?? FREE_CLUSTER;
  });
  useEffect(() => history.replaceState({ ...history.state, embedded: id }, ""), [entry, id]);
  return id;
}

function CustomLab({ id }: { readonly id: string }): ReactNode {
  const cards = useCustomLabs(SITE_ROOT + CUSTOM_LABS_FILE);
  return <TitledLab id={id} labs={cards.map((card) => ({ ...card, title: card.words.title }))} />;
}

interface TitledProps {
  readonly id: string;
  readonly labs: readonly Pick<ListedLab, "id" | "title" | "level">[];
}

/** A level brings its series along, and a finale also has a box. */
function TitledLab({ id, labs }: TitledProps): ReactNode {
  const lab = labs.find((candidate) => candidate.id === id);
  if (lab === undefined) return <EarlierWork fallback={<Warning>{playgroundText.unknownLab({ id })}</Warning>} />;
  const levels = seriesOf(lab, labs);
  const isLevel = levels.includes(lab);
  const hasBox = !isLevel || lab.level?.finale === true;
  return (
    <>
      <h1 className="visually-hidden">kube-workbook</h1>
      <h2 className="visually-hidden">{lab.title}</h2>
      {hasBox ? <Lab id={id} isRunBySeries={isLevel} /> : null}
      {levels.length > 0 ? <Series levels={offerLevels(levels, hasBox ? id : undefined)} /> : null}
    </>
  );
}

function Warning({ children }: { readonly children: string }): ReactNode {
  return (
    <p className="warning" role="alert">
      {children}
    </p>
  );
}
