/** Strings by key, in storage that outlives the tab. Every call rejects when the browser refuses it. */
export interface Database {
  readonly get: (key: string) => Promise<unknown>;
  readonly keys: () => Promise<readonly string[]>;
  readonly put: (key: string, text: string) => Promise<unknown>;
  readonly delete: (key: string) => Promise<unknown>;
  readonly clear: () => Promise<unknown>;
}

const NAME = "workbook";
const STORE = "moments";

/** The site's IndexedDB store. Calls take effect in the order in which they are made. */
export function openDatabase(): Database {
  let opening: Promise<IDBDatabase> | undefined;
  const run = async (mode: IDBTransactionMode, act: (store: IDBObjectStore) => IDBRequest): Promise<unknown> => {
    opening ??= connect(() => (opening = undefined));
    const transaction = (await opening).transaction(STORE, mode);
    const request = act(transaction.objectStore(STORE));
    // Otherwise the browser would commit only after a further task, and a tab that closes before that would abort the write.
    transaction.commit();
    return new Promise((resolve, reject) => {
      transaction.addEventListener("complete", () => resolve(request.result));
      transaction.addEventListener("abort", () => reject(transaction.error));
    });
  };
  return {
    get: (key) => run("readonly", (store) => store.get(key)),
    keys: () => run("readonly", (store) => store.getAllKeys()) as Promise<readonly string[]>,
    put: (key, text) => run("readwrite", (store) => store.put(text, key)),
    delete: (key) => run("readwrite", (store) => store.delete(key)),
    clear: () => run("readwrite", (store) => store.clear()),
  };
}

/** `onClose` is called when the browser closes the connection, as it does when the site's data is cleared. */
function connect(onClose: () => void): Promise<IDBDatabase> {
  return new Promise((resolve, reject) => {
    // Where storage is blocked, as in a frame of another site, Chromium may never answer `open`. Reading `localStorage` throws at once there.
    // This must be a call: the minifier removes a bare property access.
    globalThis.localStorage.getItem(NAME);
    const request = indexedDB.open(NAME, 1);
    request.addEventListener("upgradeneeded", () => request.result.createObjectStore(STORE));
    request.addEventListener("error", () => reject(request.error));
    request.addEventListener("success", () => {
      request.result.addEventListener("close", onClose);
      resolve(request.result);
    });
  });
}
