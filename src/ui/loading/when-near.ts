/** Calls `act` whenever the element comes within half a window's height of being seen. Returns a function that stops watching. */
export function whenNear(element: Element | null, act: () => void): () => void {
  const observer = new IntersectionObserver(
    (entries) => (entries.some((entry) => entry.isIntersecting) ? act() : undefined),
    {
      rootMargin: "50% 0px",
    },
  );
  if (element !== null) observer.observe(element);
  return () => observer.disconnect();
}
