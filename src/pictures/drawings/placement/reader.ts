import type { Reader } from "../contract.ts";
import { replicasOf, type ReplicaStory } from "../replicas/story.ts";

export const placementReader: Reader<"placement", ReplicaStory> = { read: replicasOf };
