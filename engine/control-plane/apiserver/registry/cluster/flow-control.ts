// After kubernetes v1.36 pkg/registry/flowcontrol/*/strategy.go, pkg/apis/flowcontrol/v1/defaults.go.
import type * as api from "../../../../api/generated/types.ts";
import { age, nameOf } from "../cells.ts";
import type { DecodedObject } from "../decoding/decoded.ts";
import { kindStrategy, STATUS_RESET_METADATA } from "../kind-strategy.ts";
import { withDefaults, withParts, withPlainDefaults } from "../copy-on-write.ts";
import type { Strategy } from "../strategy.ts";
import { validateFlowSchema, validatePriorityLevel, validateStatus } from "./flow-control-rules.ts";

type FlowSchema = DecodedObject<api.FlowSchema>;
type PriorityLevel = DecodedObject<api.PriorityLevelConfiguration>;

export const flowSchemas: Strategy<FlowSchema> = kindStrategy<FlowSchema>({
  place: ["flowcontrol.apiserver.k8s.io", "v1", "flowschemas"],
  statusKeeps: STATUS_RESET_METADATA,
  generationOf: ["spec"],
  defaults: (schema) => withParts(schema, { spec: (spec) => withPlainDefaults(spec, { matchingPrecedence: 1000 }) }),
  validate: validateFlowSchema,
  validateStatus,
  cells: (schema, now) => [
    nameOf(schema),
    schema.spec?.priorityLevelConfiguration?.name ?? "",
    schema.spec?.matchingPrecedence ?? 0,
    schema.spec?.distinguisherMethod?.type ?? "<none>",
    age(schema, now),
    schema.status?.conditions?.find(({ type }) => type === "Dangling")?.status ?? "?",
  ],
});

export const priorityLevels: Strategy<PriorityLevel> = kindStrategy<PriorityLevel>({
  place: ["flowcontrol.apiserver.k8s.io", "v1", "prioritylevelconfigurations"],
  statusKeeps: STATUS_RESET_METADATA,
  generationOf: ["spec"],
  defaults: (level) =>
    withParts(level, {
      spec: (spec) =>
        withParts(spec, {
          limited: (limited) =>
            withParts(withDefaults(limited, { nominalConcurrencyShares: 30, lendablePercent: 0 }), {
              limitResponse: (response) =>
                withParts(response, {
                  queuing: (queuing) => withPlainDefaults(queuing, { queues: 64, handSize: 8, queueLengthLimit: 50 }),
                }),
            }),
          exempt: (exempt) => withDefaults(exempt, { nominalConcurrencyShares: 0, lendablePercent: 0 }),
        }),
    }),
  validate: validatePriorityLevel,
  validateStatus,
  cells: (level, now) => {
    const { type = "", limited } = level.spec ?? {};
    const queuing = limited?.limitResponse?.queuing;
    return [
      nameOf(level),
      type,
      limited?.nominalConcurrencyShares ?? "<none>",
      queuing?.queues ?? "<none>",
      queuing?.handSize ?? "<none>",
      queuing?.queueLengthLimit ?? "<none>",
      age(level, now),
    ];
  },
});
