/** Docusaurus would download the page of every link that comes into view, while the engine loads. It still does so when a link is pointed at or touched. */
export function onRouteDidUpdate(): void {
  window.docusaurus = { ...window.docusaurus, prefetch: () => false };
}
