import type { Reader } from "../../contract.ts";
import { replicasOf, type ReplicaStory } from "./story.ts";

export const replicasReader: Reader<"replicas", ReplicaStory> = { read: replicasOf };
