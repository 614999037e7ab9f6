import Head from "@docusaurus/Head";
import index from "@generated/workbook/default/labs.json";
import LayoutProvider from "@theme/Layout/Provider";
import { type ReactNode, useState } from "react";
import { Lab } from "../components/lab.tsx";
import { FreePlayground } from "../components/playground/free-playground.tsx";
import { useIsLive } from "../components/use-is-live.ts";
import { FREE_CLUSTER, isFreeCluster } from "../session/free-cluster.ts";
import { words } from "../words/playground.ts";

/** For an iframe: the lab in `?lab=ID`, or else the playground, without the site's navigation. */
export default function EmbedPage(): ReactNode {
  return (
    <LayoutProvider>
      <Head>
        <meta name="robots" content="noindex" />
      </Head>
      <main className="embed-page">{useIsLive() ? <Embedded /> : null}</main>
    </LayoutProvider>
  );
}

function Embedded(): ReactNode {
  // Read once, because closing the workbench takes the lab out of the address.
  const [id] = useState(() => new URLSearchParams(location.search).get("lab") ?? FREE_CLUSTER);
  // A frame with an opaque origin cannot start the worker that runs the cluster.
  if (window.origin === "null") return <Warning>{words.sandboxed()}</Warning>;
  if (isFreeCluster(id)) return <FreePlayground />;
  const { labs } = index as { readonly labs: readonly { readonly id: string; readonly title: string }[] };
  const lab = labs.find((one) => one.id === id);
  if (lab === undefined) return <Warning>{words.unknownLab(id)}</Warning>;
  return (
    <>
      <h1 className="visually-hidden">kube-workbook</h1>
      <h2 className="visually-hidden">{lab.title}</h2>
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
