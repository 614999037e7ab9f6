// A shared link can choose a page's content, so three independent layers keep that content from running code or causing a request:
// the frame's `sandbox`, the policy below, and the removal of every element and attribute that refers to something else.
// The last is needed because no policy covers a browser's speculative connections, such as `<link rel="preconnect">`.
import DOMPurify from "dompurify";

const POLICY = "default-src 'none'; style-src 'unsafe-inline'; img-src data:; form-action 'none'; base-uri 'none'";

/** A link has lost its target, and would otherwise look like plain text. */
const STYLE = ":where(a){color:LinkText;text-decoration:underline}";

/** The `srcdoc` for a frame that shows this HTML. It needs a DOM. */
export function sealedDocumentOf(html: string): string {
  const clean = DOMPurify.sanitize(html, {
    WHOLE_DOCUMENT: true,
    USE_PROFILES: { html: true },
    FORBID_TAGS: ["audio", "video", "source", "track", "template"],
    FORBID_ATTR: ["href", "action", "srcset"],
    ALLOWED_URI_REGEXP: /^(?:data:image\/|[\w ,.%#-]*$)/,
  });
  return `<!doctype html><meta http-equiv="Content-Security-Policy" content="${POLICY}"><style>${STYLE}</style>${clean}`;
}
