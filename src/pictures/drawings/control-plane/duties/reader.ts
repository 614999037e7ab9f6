// Which of a kubelet's duties are still carried out at the end of a run.
import { exec, type PodSummary, viewFacts } from "@workbook/engine";
import type { Picture } from "../../../../runtime/protocol/explorable.ts";
import type { PictureResult, Reader, RecordedRun } from "../../contract.ts";
import { podsIn } from "../../reading/cluster-facts.ts";
import { textOption } from "../../reading/options.ts";

export interface DutiesPicture {
  readonly node: string;
  readonly isKubeletUp: boolean;
  readonly works: Readonly<Record<"heartbeat" | "newPod" | "logs" | "restart" | "serving", boolean>>;
}

export const dutiesReader: Reader<"duties", DutiesPicture> = { read: dutiesOf };

function dutiesOf({ execution: { world } }: RecordedRun, picture: Picture): PictureResult<DutiesPicture> {
  const view = viewFacts.cluster(world);
  const podOf = (option: string): PodSummary => {
    const pod = podsIn(view).find(({ name }) => name === textOption(picture, option));
    if (pod === undefined) throw new Error(`the duties picture finds no Pod "${textOption(picture, option)}"`);
    return pod;
  };
  const runs = ({ name }: PodSummary): boolean =>
    viewFacts.pod(world, name).pod?.containers.every(({ processes }) => processes.length > 0) === true;
  const { name, ip = "", node = "" } = podOf("running");
  const { isReady = false, isKubeletUp = false } = view.nodes.find((candidate) => candidate.name === node) ?? {};
  const works = {
    heartbeat: isReady,
    newPod: runs(podOf("assigned")),
    logs: exec(world, `kubectl logs ${name}`).exitCode === 0,
    restart: runs(podOf("killed")),
    serving: exec(world, `ssh ${node} curl -s -m 1 ${ip}:${textOption(picture, "port")}`).exitCode === 0,
  };
  return { data: { node, isKubeletUp, works }, reveal: 0.92 };
}
