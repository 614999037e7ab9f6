// The API server's settings for encryption at rest and auditing. Its container reads them from files, and the server's
// process applies them. The two exchange the messages at the end.

/** Source: apiserver.config.k8s.io/v1 ResourceConfiguration. */
export interface EncryptionRule {
  /** `secrets`, `deployments.apps`, `*.apps`, `*.` or `*.*`. */
  readonly resources: readonly string[];
  readonly providers: readonly EncryptionProvider[];
}

export type Cipher = "aescbc" | "aesgcm" | "secretbox";

export type EncryptionProvider =
  | { readonly kind: "identity" }
  | { readonly kind: Cipher; readonly keys: readonly EncryptionKey[] };

export interface EncryptionKey {
  readonly name: string;
  /** In base64. */
  readonly secret: string;
}

export interface EncryptionSettings {
  readonly rules: readonly EncryptionRule[];
  readonly isReloaded: boolean;
}

export type AuditLevel = "None" | "Metadata" | "Request" | "RequestResponse";

export type AuditStage = "RequestReceived" | "ResponseStarted" | "ResponseComplete" | "Panic";

/** Source: audit.k8s.io/v1 Policy. */
export interface AuditPolicy {
  readonly rules: readonly AuditRule[];
  readonly omitStages?: readonly AuditStage[];
  readonly omitManagedFields?: boolean;
}

export interface AuditRule {
  readonly level: AuditLevel;
  readonly users?: readonly string[];
  readonly userGroups?: readonly string[];
  readonly verbs?: readonly string[];
  readonly resources?: readonly AuditedResources[];
  readonly namespaces?: readonly string[];
  readonly nonResourceURLs?: readonly string[];
  readonly omitStages?: readonly AuditStage[];
  readonly omitManagedFields?: boolean;
}

export interface AuditedResources {
  readonly group?: string;
  readonly resources?: readonly string[];
  readonly resourceNames?: readonly string[];
}

export interface AuditSettings {
  readonly policy: AuditPolicy;
  readonly format: "json" | "legacy";
}

/** Where the container writes the audit log. */
export interface AuditLogFile {
  /** `-` is standard output. */
  readonly path: string;
  readonly maxMegabytes: number;
  /** Zero keeps all rotated files, as it does for `maxDays`. */
  readonly maxBackups: number;
  readonly maxDays: number;
}

export interface ServerFiles {
  readonly encryption?: EncryptionSettings;
  readonly encryptionPath?: string;
  readonly audit?: AuditSettings;
  readonly auditLog?: AuditLogFile;
}

/** From the API server to the container runtime of its node. */
export type ToServerContainer = { readonly kind: "api-server" } & (
  | { readonly action: "audit"; readonly text: string }
  | { readonly action: "readiness"; readonly isReady: boolean }
  | { readonly action: "reload" }
);

/** The response to `reload`, if the file is valid. */
export interface EncryptionReloaded {
  readonly kind: "encryption-reloaded";
  readonly rules: readonly EncryptionRule[];
}

/** Whether components listen on their usual health ports, for those whose process's state does not tell. */
export interface HealthPorts {
  readonly kind: "health-ports";
  readonly listens: Readonly<Record<string, boolean>>;
}
