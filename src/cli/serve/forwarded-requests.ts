/**
 * The kubelet sends a port's errors on the channel with this offset from the port. Source:
 * engine/api/wire.ts.
 */
export const PORT_ERROR_CHANNEL = 65_536;

const END_OF_HEAD = "\r\n\r\n";

/** Splits a connection's bytes into HTTP requests. Not modeled: chunked bodies. */
export class RequestReader {
  #text = "";

  /** The requests that are complete with these bytes. */
  read(text: string): readonly string[] {
    this.#text += text;
    const requests: string[] = [];
    while (this.#text.includes(END_OF_HEAD)) {
      const [head = ""] = this.#text.split(END_OF_HEAD, 1);
      const length = Buffer.byteLength(head + END_OF_HEAD) + Number(/^content-length: *(\d+)/im.exec(head)?.[1] ?? 0);
      const bytes = Buffer.from(this.#text);
      if (bytes.length < length) break;
      requests.push(bytes.toString("utf8", 0, length));
      this.#text = bytes.toString("utf8", length);
    }
    return requests;
  }
}
