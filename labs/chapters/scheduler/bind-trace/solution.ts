import type { Submission } from "../../../model/lab.ts";
import { BINDING } from "./start.ts";

export const solution: Submission = {
  files: { "binding.yaml": BINDING.replace("example", "web").replace("worker-9", "worker-2") },
  answers: {
    steps: [
      "created",
      "seen-by-scheduler",
      "filtered",
      "scored",
      "reserved",
      "bound",
      "seen-by-kubelet",
      "sandbox",
      "pulled",
      "started",
      "reported",
    ],
    connections: ["scheduler-api", "kubelet-api"],
  },
  commands: [],
};
