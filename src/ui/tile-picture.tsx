import { type ReactNode, useEffect, useRef, useState } from "react";
import { SITE_ROOT } from "./site-root.ts";
import "./tile-picture.css";

/** A picture that `npm run previews` has stored, or its loop. */
export function TilePicture({ id, isMoving = false }: { readonly id: string; readonly isMoving?: boolean }): ReactNode {
  return (
    <div className="gallery-picture">
      <Preview name={id} />
      {isMoving ? <Loop id={id} /> : null}
    </div>
  );
}

/** Loads only in view, and takes the still's place once it has arrived. */
function Loop({ id }: { readonly id: string }): ReactNode {
  const element = useRef<HTMLDivElement>(null);
  const [isInView, setInView] = useState(false);
  const [isLoaded, setLoaded] = useState(false);
  useEffect(() => {
    const observer = new IntersectionObserver((entries) => setInView(entries.at(-1)?.isIntersecting === true));
    if (element.current !== null) observer.observe(element.current);
    return () => observer.disconnect();
  }, []);
  return (
    <div ref={element} className="gallery-loop" data-loaded={isLoaded ? "" : undefined}>
      {isInView ? <Preview name={`${id}-loop`} onLoad={() => setLoaded(true)} /> : null}
    </div>
  );
}

/** The style sheet hides the image of the other color scheme, so the browser does not load it. */
function Preview({ name, onLoad }: { readonly name: string; readonly onLoad?: () => void }): ReactNode {
  return ["light", "dark"].map((scheme) => (
    <img
      key={scheme}
      data-scheme={scheme}
      loading="lazy"
      src={`${SITE_ROOT}img/previews/${name}-${scheme}.webp`}
      alt=""
      onLoad={onLoad}
    />
  ));
}
