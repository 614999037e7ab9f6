import Head from "@docusaurus/Head";
import index from "@generated/workbook/default/labs.json";
import LayoutProvider from "@theme/Layout/Provider";
import { type ReactNode, Suspense, useState } from "react";
import { Lab } from "../features/lab/lab.tsx";
import { LoadBoundary } from "../ui/loading/load-boundary.tsx";
import { FreePlayground } from "../features/playground/free-playground.tsx";
import { useCustomLabs, useLabCard } from "../ui/loading/use-card.ts";
import { useIsHydrated } from "../ui/loading/use-is-hydrated.ts";
import { CUSTOM_LABS_FILE } from "../runtime/protocol/custom-labs.ts";
import { FREE_CLUSTER, isFreeCluster } from "../runtime/protocol/free-cluster.ts";
import { playgroundText } from "../features/playground/text/playground.ts";
import { SITE_ROOT } from "../ui/site-root.ts";

/** For an iframe: the lab in `?lab=ID`, or else the playground, without the site's navigation. */
export default function EmbedPage(): ReactNode {
  return (
    <LayoutProvider>
      <Head>
        <meta name="robots" content="noindex" />
      </Head>
      <main className="embed-page">{useIsHydrated() ? <Embedded /> : null}</main>
    </LayoutProvider>
  );
}

function Embedded(): ReactNode {
  // Read once, because closing the workbench takes the lab out of the address.
  const [id] = useState(() => new URLSearchParams(location.search).get("lab") ?? FREE_CLUSTER);
  // A frame with an opaque origin cannot start the worker that runs the cluster.
  if (window.origin === "null") return <Warning>{playgroundText.sandboxed()}</Warning>;
  if (isFreeCluster(id)) return <FreePlayground />;
  const { labs } = index as { readonly labs: readonly { readonly id: string; readonly title: string }[] };
  if (!id.startsWith("custom/")) return <TitledLab id={id} title={labs.find((lab) => lab.id === id)?.title} />;
  return (
    <LoadBoundary>
      <Suspense>
        <CustomLab id={id} />
      </Suspense>
    </LoadBoundary>
  );
}

function CustomLab({ id }: { readonly id: string }): ReactNode {
  const ids = useCustomLabs(SITE_ROOT + CUSTOM_LABS_FILE);
  return ids.includes(id) ? <ServedLab id={id} /> : <TitledLab id={id} title={undefined} />;
}

function ServedLab({ id }: { readonly id: string }): ReactNode {
  return <TitledLab id={id} title={useLabCard(id).words.title} />;
}

/** Only a lab that exists has a title. */
function TitledLab({ id, title }: { readonly id: string; readonly title: string | undefined }): ReactNode {
  if (title === undefined) return <Warning>{playgroundText.unknownLab({ id })}</Warning>;
  return (
    <>
      <h1 className="visually-hidden">kube-workbook</h1>
      <h2 className="visually-hidden">{title}</h2>
      <Lab id={id} />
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
