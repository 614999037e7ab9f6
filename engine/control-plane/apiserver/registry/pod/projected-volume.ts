// After kubernetes v1.36 pkg/apis/core/validation/validation.go validateProjectionSources; not modelled: ClusterTrustBundles and pod certificates, which are off.
import type * as api from "../../../../api/generated/types.ts";
import type { Decoded } from "../decoding/decoded.ts";
import { forbidden, invalid, required } from "../validation/field-error.ts";
import { type Errors, isSet, requireNonEmpty } from "../validation/rules.ts";
import { validateLocalNonReservedPath } from "./paths.ts";
import { validateDownwardFile, validateKeyToPath, validateMode } from "./volume-sources.ts";

type Projection = Decoded<api.VolumeProjection>;

interface ProjectionContext {
  readonly errors: Errors;
  /** Where the volume is: some errors name it instead of the source. */
  readonly path: string;
  /** The paths that files have taken. */
  readonly taken: Set<string>;
}

/** Caches the sources that passed validation. Nearly every Pod shares the one for its token. */
const validSources = new WeakSet<object>();

export function validateProjected(source: Decoded<api.ProjectedVolumeSource>, path: string, errors: Errors): void {
  if (validSources.has(source)) return;
  const sourceErrors: Errors = [];
  validateSources(source, path, sourceErrors);
  if (sourceErrors.length === 0) validSources.add(source);
  errors.push(...sourceErrors);
}

function validateSources(source: Decoded<api.ProjectedVolumeSource>, path: string, errors: Errors): void {
  validateMode(source.defaultMode, `${path}.defaultMode`, errors);
  const context: ProjectionContext = { errors, path, taken: new Set() };
  for (const [index, projection] of (source.sources ?? []).entries()) {
    validateProjection(projection, `${path}.sources[${index}]`, context);
  }
}

const kinds = ["secret", "configMap", "downwardAPI", "serviceAccountToken"] as const;

function validateProjection(projection: Projection, path: string, context: ProjectionContext): void {
  const { errors } = context;
  const { secret, configMap, downwardAPI, serviceAccountToken } = projection;
  if (secret !== undefined) validateKeyed(secret, `${path}.secret`, context);
  if (configMap !== undefined) validateKeyed(configMap, `${path}.configMap`, context);
  for (const file of downwardAPI?.items ?? []) {
    validateDownwardFile(file, `${path}.downwardAPI`, errors);
    reservePath(file.path, file.path ?? "", context);
  }
  if (serviceAccountToken !== undefined) validateToken(serviceAccountToken, `${path}.serviceAccountToken`, context);
  const count = kinds.filter((kind) => projection[kind] !== undefined).length;
  if (count > 1) errors.push(forbidden(path, "may not specify more than 1 volume type per source"));
}

/** Reports an error if another file already uses `path`. */
function reservePath(
  path: string | undefined,
  reportedValue: string,
  { errors, path: volume, taken }: ProjectionContext,
): void {
  if (!isSet(path)) return;
  if (taken.has(path)) errors.push(invalid(volume, reportedValue, "conflicting duplicate paths"));
  taken.add(path);
}

function validateKeyed(source: Decoded<api.SecretProjection>, path: string, context: ProjectionContext): void {
  requireNonEmpty(source.name, `${path}.name`, context.errors);
  for (const [index, item] of (source.items ?? []).entries()) {
    validateKeyToPath(item, `${path}.items[${index}]`, context.errors);
    reservePath(item.path, source.name ?? "", context);
  }
}

/** Source: validateProjectionSources: ten minutes to 2^32 seconds. */
const TOKEN_SECONDS_MIN = 600;
const TOKEN_SECONDS_MAX = 4_294_967_296;

function validateToken(
  token: Decoded<api.ServiceAccountTokenProjection>,
  path: string,
  { errors, path: volume }: ProjectionContext,
): void {
  const seconds = token.expirationSeconds ?? 0;
  if (seconds < TOKEN_SECONDS_MIN) {
    errors.push(invalid(`${path}.expirationSeconds`, seconds, "may not specify a duration less than 10 minutes"));
  }
  if (seconds > TOKEN_SECONDS_MAX) {
    errors.push(invalid(`${path}.expirationSeconds`, seconds, "may not specify a duration larger than 2^32 seconds"));
  }
  if (!isSet(token.path)) errors.push(required(`${volume}.path`));
  else validateLocalNonReservedPath(token.path, `${volume}.path`, errors);
}
