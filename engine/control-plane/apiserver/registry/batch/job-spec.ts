import type * as api from "../../../../api/generated/types.ts";
import type { Decoded } from "../decoding/decoded.ts";

export type JobSpec = Decoded<api.JobSpec>;
