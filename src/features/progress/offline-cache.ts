type Reply = { readonly kind: "downloaded" | "failed" } | { readonly kind: "unfinished"; readonly share: number };

/** A service worker that could not be installed never becomes ready. */
const READY_MILLIS_MAX = 60_000;

/** Browsers end an event after five minutes, and the page is not told. */
const REPLY_MILLIS_MAX = 330_000;

/**
 * Has the service worker cache every file of the site in the page's language, one batch for each message. Resolves to
 * whether it succeeded. After a failure, the next call continues with the files that are missing.
 */
export async function cacheWholeBook(onProgress: (share: number) => void): Promise<boolean> {
  for (;;) {
    // A newer service worker may take over between two batches.
    const worker = (await within(READY_MILLIS_MAX, navigator.serviceWorker.ready))?.active;
    const reply = worker ? await within(REPLY_MILLIS_MAX, requestBatch(worker)) : undefined;
    if (reply?.kind !== "unfinished") return reply?.kind === "downloaded";
    onProgress(reply.share);
  }
}

function requestBatch(worker: ServiceWorker): Promise<Reply> {
  return new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.addEventListener("message", ({ data }: MessageEvent<Reply>) => {
      resolve(data);
      port1.close();
    });
    port1.start();
    worker.postMessage({ download: document.documentElement.lang }, [port2]);
  });
}

function within<Value>(millis: number, promise: Promise<Value>): Promise<Value | undefined> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => resolve(undefined), millis);
    void promise.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}
