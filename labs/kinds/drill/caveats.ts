// A patch passes in a cluster that is built from the drill's assumptions, so its test runs cannot show that one is wrong.
// What every change of a kind assumes is in that change's sentence. These caveats depend on the workload.
import { declaredTcpPorts, namesPort } from "./ports.ts";
import { runningContainers, type Subject, type Target } from "./subject.ts";
import { type DrillSentence, sentence } from "./text/catalog.ts";
import { persistentVolumeOf } from "./volumes.ts";

/** For a new probe of the target's port. */
export function probeCaveats(subject: Subject, target: Target): readonly DrillSentence[] {
  const { container, containerPort: port } = target;
  return namesPort(subject.pod, port)
    ? containerCaveats(subject, target)
    : [sentence("caveat port", { container: container.name, port })];
}

export function pauseCaveats(subject: Subject, target: Target): readonly DrillSentence[] {
  const { name, lifecycle } = target.container;
  return [
    ...containerCaveats(subject, target),
    ...(lifecycle?.preStop === undefined ? [sentence("caveat sleep action")] : []),
    ...(lifecycle?.preStop?.exec === undefined ? [] : [sentence("standInSleep", { containers: name })]),
  ];
}

/** A port that no container declares is taken to be that of the first. */
function containerCaveats({ pod }: Subject, { container, containerPort: port }: Target): readonly DrillSentence[] {
  const isGuess = runningContainers(pod).length > 1 && !declaredTcpPorts(pod).includes(port);
  return isGuess ? [sentence("caveat container", { container: container.name, port })] : [];
}

/** For a change that puts a Pod on another node. The simulated nodes can attach any volume. */
export function volumeCaveats(subject: Subject): readonly DrillSentence[] {
  const volume = persistentVolumeOf(subject);
  return volume === undefined ? [] : [sentence("caveat volume", { volume })];
}
