import Link from "@docusaurus/Link";
import generated from "@generated/workbook/default/tiles.json";
import type { ReactNode } from "react";
import { TilePicture } from "./tile-picture.tsx";
import type { Tile, Tiles } from "./tiles.ts";
import "./gallery.css";

export const gallery = generated as Tiles;

interface ListProps {
  readonly tiles: readonly Tile[];
  readonly Heading: "h2" | "h3";
}

/** The best figures, as large tiles. */
export function Featured({ Heading }: Pick<ListProps, "Heading">): ReactNode {
  return (
    <div className="gallery-featured">
      <TileList tiles={gallery.featured} Heading={Heading} />
    </div>
  );
}

interface GalleryProps extends Pick<ListProps, "Heading"> {
  readonly after: string;
  readonly count: number;
}

/** The figures that follow one in the gallery. An unlisted figure is followed by the featured ones. */
export function Gallery({ after, count, Heading }: GalleryProps): ReactNode {
  const all = [...gallery.featured, ...gallery.parts.flatMap(({ tiles }) => tiles)];
  const first = all.findIndex(({ id }) => id === after) + 1;
  return <TileList tiles={[...all, ...all].slice(first, first + count)} Heading={Heading} />;
}

export function TileList({ tiles, Heading }: ListProps): ReactNode {
  return (
    <ul className="gallery">
      {tiles.map(({ id, title, chapter }) => (
        <li key={id}>
          <Link to={`/explore/${id}/`}>
            <TilePicture id={id} />
            <Heading>{title}</Heading>
            <span>{chapter}</span>
          </Link>
        </li>
      ))}
    </ul>
  );
}
