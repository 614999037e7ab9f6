import Layout from "@theme/Layout";
import type { ReactNode } from "react";
import { Featured, gallery, TileList } from "../features/book/gallery/gallery.tsx";
import { exploreText } from "../pictures/text/explore.ts";
import { bookText } from "../text/book.ts";

export default function ExplorePage(): ReactNode {
  return (
    <Layout title={exploreText.title()} description={exploreText.lead()}>
      <main className="plain-page gallery-page">
        <h1>{exploreText.title()}</h1>
        <p className="home-lead">{exploreText.lead()}</p>
        <Featured Heading="h2" />
        {gallery.parts.map(({ title = bookText.appendices(), tiles }) => (
          <section key={title}>
            <h2>{title}</h2>
            <TileList tiles={tiles} Heading="h3" />
          </section>
        ))}
      </main>
    </Layout>
  );
}
