// After kubernetes v1.36 apiextensions-apiserver/pkg/apis/apiextensions/validation/validation.go validateCustomResourceConversion.
import { forbidden, required } from "../validation/field-error.ts";
import { type Errors, requireOneOf } from "../validation/rules.ts";
import { validateReviewVersions, validateWebhookClient } from "../webhook-client.ts";
import type { Spec } from "./internal-form.ts";

const CLIENT = "spec.conversion.webhookClientConfig";
const VERSIONS = "spec.conversion.conversionReviewVersions";

/** Validates a CustomResourceDefinition's `spec.conversion`. */
export function validateConversion({ conversion }: Spec, errors: Errors): void {
  if (conversion === undefined) return;
  const { strategy, webhook } = conversion;
  const client = webhook?.clientConfig;
  const versions = webhook?.conversionReviewVersions ?? [];
  requireOneOf(strategy, ["None", "Webhook"], "spec.conversion.strategy", errors);
  if (strategy !== "Webhook") {
    const detail = "should not be set when strategy is not set to Webhook";
    if (client !== undefined) errors.push(forbidden(CLIENT, detail));
    if (versions.length > 0) errors.push(forbidden(VERSIONS, detail));
    return;
  }
  if (client === undefined) errors.push(required(CLIENT, "required when strategy is set to Webhook"));
  else validateWebhookClient(client, CLIENT, errors);
  if (versions.length === 0) errors.push(required(VERSIONS));
  else validateReviewVersions(versions, VERSIONS, errors);
}
