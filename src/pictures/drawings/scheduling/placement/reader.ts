import type { Reader } from "../../contract.ts";
import { replicasOf, type ReplicaStory } from "../../workloads/replicas/story.ts";

export const placementReader: Reader<"placement", ReplicaStory> = { read: replicasOf };
