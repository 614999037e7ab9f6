/**
 * An iPhone magnifies the page when a field with text under 16 px gets the focus, as the terminal and the editors do. `maximum-scale` limits
 * that zoom (`_zoomToFocusRect` in WebKit), and Safari ignores it for a pinch. Other browsers would block the pinch, so this script tests for a property that only iOS has.
 * It adds a second tag, because Docusaurus would restore its own.
 */
export const PREVENT_FOCUS_ZOOM: string = `if(CSS.supports("-webkit-touch-callout","none"))document.head.append(Object.assign(document.createElement("meta"),{name:"viewport",content:"width=device-width, initial-scale=1, maximum-scale=1"}));`;
