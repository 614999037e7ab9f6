// The options of the drawings that show how the API server protects, encrypts and records.
import type { AuditRule } from "@workbook/engine";
import { choice, mapping, matching, name, text, texts } from "../../schema/schema-parts.ts";
import type { PictureFormat } from "../format.ts";
import { APP, NAMESPACE, path, upTo } from "./fields.ts";

export interface ProtectionOptions {
  readonly user: string;
  readonly namespace: string;
  readonly app: string;
  readonly release: string;
  readonly others: readonly string[];
}

export const protectionFormat: PictureFormat<ProtectionOptions> = {
  description: "A user who must not be able to delete one namespace, but must still be able to work.",
  required: ["user", "namespace", "app", "release", "others"],
  fields: {
    user: name("The user."),
    namespace: NAMESPACE,
    app: APP,
    release: text("A kubectl command that the user must still be able to run."),
    others: upTo(3, "The namespaces that the user must be able to create and delete.", NAMESPACE),
  },
};

export interface EncryptionOptions {
  readonly secrets: readonly string[];
  readonly leaked?: string;
}

export const encryptionFormat: PictureFormat<EncryptionOptions> = {
  description: "The API server's keys, and the key that each Secret in etcd needs.",
  required: ["secrets"],
  fields: {
    secrets: upTo(4, "The Secrets that must be encrypted and readable.", text("NAME, or NAMESPACE/NAME.")),
    leaked: text("The name of the key that must no longer be in use."),
  },
};

const METHODS = ["GET", "POST", "PUT", "PATCH", "DELETE"] as const;

export interface AuditOptions {
  readonly requests: readonly {
    readonly label: string;
    readonly user: string;
    readonly groups?: readonly string[];
    readonly method: (typeof METHODS)[number];
    readonly path: string;
    readonly levels: readonly AuditRule["level"][];
  }[];
}

export const auditFormat: PictureFormat<AuditOptions> = {
  description: "The rule of the audit policy that decides on each request.",
  required: ["requests"],
  fields: {
    requests: upTo(
      16,
      "The first six are drawn, and a later one instead if it goes wrong.",
      mapping("A request.", ["label", "user", "method", "path", "levels"], {
        label: text("Its name in the picture, which is not translated."),
        user: text("Who sends it."),
        groups: texts("That user's groups."),
        method: choice("Its method.", METHODS),
        path: path("Its path."),
        levels: upTo(
          4,
          "The levels that the task allows for it.",
          choice("A level.", ["None", "Metadata", "Request", "RequestResponse"]),
        ),
      }),
    ),
  },
};

export interface UpgradeOptions {
  readonly version: string;
  readonly settings: readonly {
    readonly flag: string;
    readonly shows: "encryption" | "auditLog";
  }[];
}

export const upgradeFormat: PictureFormat<UpgradeOptions> = {
  description: "Which of the API server's settings kubeadm knows, and so keeps in an upgrade.",
  required: ["version", "settings"],
  fields: {
    version: matching("The version that the API server must have.", "^v[\\d.]+$", "v1.36.2"),
    settings: upTo(
      2,
      "The settings that must survive.",
      mapping("A flag whose value is a file.", ["flag", "shows"], {
        flag: name("The flag, without its dashes."),
        shows: choice("What it turns on.", ["encryption", "auditLog"]),
      }),
    ),
  },
};
