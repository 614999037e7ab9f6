// Data in a URL, as deflated JSON in base64url.

export async function packJson(value: unknown): Promise<string> {
  const stream = new Blob([JSON.stringify(value)]).stream().pipeThrough(new CompressionStream("deflate-raw"));
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
  const binary = Array.from(bytes, (byte) => String.fromCodePoint(byte)).join("");
  return btoa(binary).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

/** The longest text that a link may unpack to. */
const UNPACKED_MAX = 1_000_000;

/** The JSON text, or undefined when the link is damaged. */
export async function unpackJson(text: string): Promise<string | undefined> {
  try {
    const binary = atob(text.replaceAll("-", "+").replaceAll("_", "/"));
    const bytes = Uint8Array.from(binary, (character) => character.codePointAt(0) ?? 0);
    const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate-raw"));
    return await new Response(limitLength(stream)).text();
  } catch {
    return undefined; // Not base64, not deflated, or too long.
  }
}

function limitLength(stream: ReadableStream<Uint8Array<ArrayBuffer>>): ReadableStream<Uint8Array<ArrayBuffer>> {
  let length = 0;
  const limiter = new TransformStream<Uint8Array<ArrayBuffer>, Uint8Array<ArrayBuffer>>({
    transform: (chunk, controller) => {
      length += chunk.length;
      if (length > UNPACKED_MAX) controller.error(new Error("too long"));
      else controller.enqueue(chunk);
    },
  });
  return stream.pipeThrough(limiter);
}
