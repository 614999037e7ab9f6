import Link from "@docusaurus/Link";
import stops from "@generated/workbook/default/packet.json";
import Layout from "@theme/Layout";
import type { ReactNode } from "react";
import { Preview } from "../features/book/gallery/gallery.tsx";
import type { Stop } from "../features/book/packet/stops.ts";
import { packetText } from "../features/book/text/packet.ts";
import type { Lesson } from "../ui/contents/claim.ts";
import { currentPageOf } from "../ui/contents/contents.ts";
import { shortTitle } from "../ui/contents/short-title.ts";
import "../features/book/packet/packet.css";

type LinkedStop = Omit<Stop, keyof Lesson> & Lesson;

/** The entrance to the chapters on networking, as one route. */
export default function PacketPage(): ReactNode {
  return (
    <Layout title={packetText.title()} description={packetText.lead()}>
      <main className="plain-page gallery-page packet-page">
        <h1>{packetText.title()}</h1>
        <p>{packetText.lead()}</p>
        <ol className="packet-route" data-pagefind-ignore="">
          {(stops as readonly LinkedStop[]).map((stop) => (
            <RouteStop key={stop.id} stop={stop} />
          ))}
        </ol>
      </main>
    </Layout>
  );
}

function RouteStop({ stop: { id, figure, section, lab, further } }: { readonly stop: LinkedStop }): ReactNode {
  const chapters = further.flatMap((chapter) => currentPageOf(chapter) ?? []);
  return (
    <li>
      <h2>{packetText[`stop.${id}`]()}</h2>
      <Link className="packet-read" to={section.url}>
        <div className="gallery-picture">
          <Preview name={figure} />
        </div>
        {packetText[`question.${id}`]()}
      </Link>
      <Link className="series-play" to={lab.url}>
        {lab.name}
      </Link>
      {chapters.length === 0 ? null : (
        <p className="inline-list">
          {packetText.further()}
          {chapters.map(({ title, path }) => (
            <Link key={path} to={path}>
              {shortTitle(title)}
            </Link>
          ))}
        </p>
      )}
    </li>
  );
}
