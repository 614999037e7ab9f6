import type { ReactNode } from "react";

const ICONS = {
  play: "M5 3v10l8-5Z",
  pause: "M5.5 3v10M10.5 3v10",
  restart: "M3 8a5 5 0 1 0 1.6-3.7M4 1.5v3.2h3.2",
  open: "M9 3h4v4M13 3 7.5 8.5M11 10v3H3V5h3",
} as const;

export function Icon({ name }: { readonly name: keyof typeof ICONS }): ReactNode {
  return (
    <svg
      viewBox="0 0 16 16"
      aria-hidden="true"
      display="block"
      fill="none"
      stroke="currentColor"
      strokeWidth={1.7}
      strokeLinecap="round"
      strokeLinejoin="round"
    >
      <path d={ICONS[name]} />
    </svg>
  );
}
