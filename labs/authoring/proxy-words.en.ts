import type { Message } from "../words/words.ts";
import { expected } from "./task-words.en.ts";

/** How a `proxyLab` is handed in, for its task. */
export const APPLY_PROXY =
  "Change only the configuration in `proxy.yaml`. **Apply** updates the ConfigMap and replaces the proxy's Pod, whose errors are in `kubectl logs deployment/proxy`.";

export const PROXY_DOES_NOT_START: Message = expected(
  "the proxy to run",
  "It refuses its configuration. `kubectl logs deployment/proxy` names the line and the reason.",
);
