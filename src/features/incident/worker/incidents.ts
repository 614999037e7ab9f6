// Serves the incident page's requests. An incident is started and checked like any other lab.
import {
  drawIncident,
  freshSeed,
  isIncident,
  listCauses,
  pointsOf,
  postmortemOf,
  seedOfDate,
  stage,
  ticketOf,
  type Translation,
  wordsFrom,
  wordsWith,
} from "@workbook/labs";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import type { IncidentResponse, IncidentRequest } from "../../../runtime/protocol/incident.ts";
import { dataSourceIn, generatedLab } from "../../../runtime/simulation/labs/generated-labs.ts";
import { prepareLab } from "../../../runtime/simulation/labs/labs.ts";

export function serveIncident(request: IncidentRequest, translation?: Translation): IncidentResponse {
  const dataSource = dataSourceIn(translation);
  switch (request.kind) {
    case "draw": {
      const seed = freshSeed(dataSource, request, request.recent ?? []);
      return { kind: "draw", lab: drawIncident(dataSource, { ...request, seed }) };
    }
    case "daily":
      return { kind: "draw", lab: drawIncident(dataSource, { seed: seedOfDate(request.date), level: request.level }) };
    case "causes":
      return { kind: "causes", causes: listCauses(dataSource) };
    case "card": {
      const generated = generatedLab(request.lab, translation);
      const { level, causes } = isIncident(generated) ? generated.plan : { level: 0, causes: [] };
      return {
        kind: "card",
        card: cardOf(request.lab, translation),
        level,
        causes: causes.map(({ number }) => number),
        ticket: isIncident(generated) ? ticketOf(generated, dataSource("incidents")) : undefined,
      };
    }
    case "postmortem": {
      const incident = generatedLab(request.lab, translation);
      if (!isIncident(incident)) throw new Error(`${request.lab} is no incident`);
      const { start } = prepareLab(request.lab);
      const end = stage(incident.lab, request.submission, start).world;
      return { kind: "postmortem", postmortem: postmortemOf(incident, start, end, translation) };
    }
  }
}

/** The parts of parts.yaml that nearly every incident needs before its first frame. */
const PARTS = "kubeadm operators front kinds extensions regexp cel network controllers applications shell proxies";

/** The card has no solution, which is part of the postmortem. */
function cardOf(id: string, translation: Translation | undefined): BenchCard {
  const generated = generatedLab(id, translation);
  const words = wordsFrom(translation);
  const { kind, version, files, handIn, predictions, checks } = generated.lab;
  return {
    id,
    kind,
    version,
    files,
    handIn,
    predictions,
    points: pointsOf(generated.lab),
    checks: checks.map((check) => check.id),
    takesCommands: true,
    schedules: 1,
    hasStory: false,
    phrases: words.phrases,
    parts: [
      ...PARTS.split(" "),
      ...(generated.lab.gauge === undefined ? [] : ["tea-shop"]),
      ...(isIncident(generated) && generated.application.delivery ? ["flux", "flux-command", "git"] : []),
    ],
    words: wordsWith([generated], words).labs[id] ?? generated.words,
  };
}
