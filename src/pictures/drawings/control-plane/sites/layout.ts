// A row of buildings, grouped by city, with the members inside.
import { type Box, centerOf, type Point } from "../../../views/geometry.ts";
import { NARROW } from "../../kit/canvas/canvas.tsx";
import type { SitesPicture } from "./reader.ts";

export interface SitePlace {
  readonly label: string;
  /** The setting of the control with which this place is lost. */
  readonly value?: string;
}

export interface City extends SitePlace {
  readonly sites: readonly (SitePlace & { readonly members: readonly string[] })[];
}

export type PlacedMember = SitesPicture["members"][number] & Point & { readonly radius: number };

interface Layout {
  readonly cities: readonly (SitePlace & Box)[];
  readonly sites: readonly (SitePlace & Box & { readonly city: SitePlace })[];
  readonly members: readonly PlacedMember[];
}

const BUILDING = { roof: 48, floor: 198, margin: 3 };
const CITY_GAP_SHARE = 0.04;
const MEMBER = { y: 144, radius: 27, narrowRadius: 24, margin: 2 };
/** How far the members of a zigzag are above and below their row, in radii. */
const ZIGZAG = 0.9;

export function layOut(data: SitesPicture, given: readonly City[], width: number): Layout {
  const { roof, floor, margin } = BUILDING;
  const radius = width < NARROW ? MEMBER.narrowRadius : MEMBER.radius;
  const gap = width * CITY_GAP_SHARE;
  const sitesBefore = (index: number): number => given.slice(0, index).flatMap((city) => city.sites).length;
  const pitch = (width - gap * (given.length - 1)) / sitesBefore(given.length);
  const cities = given.map((city, index) => {
    const x = pitch * sitesBefore(index) + gap * index + margin;
    return { ...city, x, y: 0, width: pitch * city.sites.length - 2 * margin, height: floor };
  });
  const building = { y: roof, width: pitch - 2 * margin, height: floor - roof };
  const sites = cities.flatMap((city) =>
    city.sites.map((site, index) => ({ ...site, ...building, x: city.x + pitch * index, city })),
  );
  const members = sites.flatMap((site) =>
    data.members
      .filter(({ name }) => site.members.includes(name))
      .map((member, index) => ({ ...member, ...seatIn(site, index, site.members.length, radius), radius })),
  );
  return { cities, sites, members };
}

/** In one row if they fit, and otherwise in a zigzag. */
function seatIn(building: Box, index: number, count: number, radius: number): Point {
  const { x } = centerOf(building);
  const outerRadius = radius + MEMBER.margin;
  const offset = (index - (count - 1) / 2) * outerRadius;
  if (2 * count * outerRadius <= building.width + MEMBER.margin) return { x: x + 2 * offset, y: MEMBER.y };
  return { x: x + offset, y: MEMBER.y + (index % 2 === 0 ? ZIGZAG : -ZIGZAG) * outerRadius };
}
