// Figures for the parts of `spread` that only quizzes show.
import type { Explorable } from "../../src/runtime/protocol/explorable.ts";
import { specs } from "./play.ts";

const PROXIED = specs.get("proxy-before-service")!;
const PICTURE = { view: "spread", service: "Service", servers: [{ name: "api" }] };

export const CONNECTION_EACH: Explorable = {
  ...PROXIED,
  run: ["kubectl exec client -- curl -si -H 'Connection: close' 'http://api/?[1-12]'"],
  pictures: [PICTURE],
};

export const PROXY_BEFORE_SERVICE: Explorable = {
  ...PROXIED,
  run: ["kubectl exec client -- curl -si 'http://front/?[1-12]'"],
  pictures: [{ ...PICTURE, proxy: "nginx" }],
};
