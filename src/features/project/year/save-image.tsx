// Saves the result of a year as a PNG file.
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import type { ToldYear } from "../story/year-story.ts";
import { download } from "../../../ui/download.ts";
import { Poster } from "./poster.tsx";

const WIDTH = 1120;
const MARGIN = 40;
const SCALE = 2;

/** An SVG that is drawn as an image has none of the page's styles, so each element gets these of its own. */
const STYLES = "fill stroke stroke-width stroke-linecap stroke-linejoin opacity font-family font-size font-weight";

export async function saveImage(year: ToldYear): Promise<void> {
  const { source, height, paper, quiet } = drawOffScreen(year);
  const image = new Image();
  image.src = `data:image/svg+xml,${encodeURIComponent(source)}`;
  await image.decode();
  const canvas = document.createElement("canvas");
  canvas.width = (WIDTH + 2 * MARGIN) * SCALE;
  canvas.height = (height + 2 * MARGIN + 8) * SCALE;
  const context = canvas.getContext("2d");
  if (context === null) throw new Error("no canvas");
  context.fillStyle = paper;
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.scale(SCALE, SCALE);
  context.drawImage(image, MARGIN, MARGIN, WIDTH, height);
  Object.assign(context, { fillStyle: quiet, font: "13px Inter, sans-serif", textAlign: "end" });
  context.fillText(`kube-workbook · ${location.host}${location.pathname}`, MARGIN + WIDTH, MARGIN + height + 26);
  const blob = await new Promise<Blob | null>((resolve) => {
    canvas.toBlob(resolve);
  });
  if (blob === null) throw new Error("no image");
  download("year.png", blob, "image/png");
}

interface Drawn extends Readonly<Record<"source" | "paper" | "quiet", string>> {
  readonly height: number;
}

function drawOffScreen(year: ToldYear): Drawn {
  const box = document.createElement("div");
  box.className = "year-off-screen";
  document.body.append(box);
  const root = createRoot(box);
  try {
    flushSync(() => root.render(<Poster year={year} width={WIDTH} />));
    const svg = box.querySelector("svg");
    if (svg === null) throw new Error("no picture");
    for (const element of svg.querySelectorAll<SVGElement>("*")) {
      const computed = getComputedStyle(element);
      for (const name of STYLES.split(" ")) element.style.setProperty(name, computed.getPropertyValue(name));
    }
    svg.setAttribute("width", String(WIDTH));
    const { backgroundColor: paper, color: quiet } = getComputedStyle(box);
    return { source: new XMLSerializer().serializeToString(svg), height: svg.viewBox.baseVal.height, paper, quiet };
  } finally {
    root.unmount();
    box.remove();
  }
}
