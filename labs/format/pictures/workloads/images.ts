// The options of the drawings that show an image on its way from a Dockerfile to a Pod.
import { choice, flag, mapping, matching, text } from "../../schema/schema-parts.ts";
import { patternErrors, type PictureFormat } from "../format.ts";
import { AFTER, APP, MANIFEST, NAMESPACE, path, pattern, upTo } from "./fields.ts";

const FILE = { ...MANIFEST, description: "A file in start/." };
const REPOSITORY = matching(
  "The image's name, with its registry and without a tag.",
  "^[\\w./:-]+$",
  "registry.example/shop",
);
const IMAGE = matching("The image's name, with its tag.", "^[\\w./:-]+$", "registry.example/shop:1.0");

export interface LayersOptions {
  readonly image: string;
  readonly build: string;
  readonly files: readonly { readonly name: string; readonly isPrivate?: boolean }[];
  readonly hasNumberedBase?: boolean;
  readonly tests?: readonly {
    readonly shows: "page" | "user" | "cache";
    readonly after?: readonly string[];
    readonly command: string;
    readonly matches: string;
  }[];
}

export const layersFormat: PictureFormat<LayersOptions> = {
  description: "The layers of an image, and the files that went into them.",
  required: ["image", "build", "files"],
  fields: {
    image: IMAGE,
    build: text("The command that builds it, for as long as the learner has not."),
    files: upTo(
      4,
      "The files beside the Dockerfile.",
      mapping("A file.", ["name"], { name: FILE, isPrivate: flag("No layer may have its content.") }),
    ),
    hasNumberedBase: flag("The base image must have a version or a digest."),
    tests: upTo(
      3,
      "What is tried with the image.",
      mapping("A test.", ["shows", "command", "matches"], {
        shows: choice("Whether the command prints a page, a UID, or what the build cache has of a secret.", [
          "page",
          "user",
          "cache",
        ]),
        after: AFTER,
        command: text("The command."),
        matches: pattern("What its output must match."),
      }),
    ),
  },
  validate: ({ tests = [] }) =>
    tests.flatMap(({ matches }, index) => patternErrors(["tests", index, "matches"], matches)),
};

export interface DeliveryOptions {
  readonly app: string;
  readonly repository: string;
  readonly file: string;
  readonly directory: string;
  readonly matches: string;
}

export const deliveryFormat: PictureFormat<DeliveryOptions> = {
  description: "A page on its way: built into an image, pushed, pulled and served.",
  required: ["app", "repository", "file", "directory", "matches"],
  fields: {
    app: APP,
    repository: REPOSITORY,
    file: FILE,
    directory: path("The directory that the server on port 80 serves."),
    matches: pattern("What the page must match."),
  },
  validate: ({ matches }) => patternErrors(["matches"], matches),
};

export interface PullsOptions {
  readonly app: string;
  readonly namespace: string;
  readonly image: string;
}

export const pullsFormat: PictureFormat<PullsOptions> = {
  description: "The way of a registry's credentials to an application's Pod, and to a new Pod.",
  required: ["app", "namespace", "image"],
  fields: { app: APP, namespace: NAMESPACE, image: IMAGE },
};

export interface BuildsOptions {
  readonly app: string;
  readonly repository: string;
  readonly matches: string;
}

export const buildsFormat: PictureFormat<BuildsOptions> = {
  description: "The build that each Pod runs. The Deployment must name one by its digest.",
  required: ["app", "repository", "matches"],
  fields: { app: APP, repository: REPOSITORY, matches: pattern("What each Pod's page on port 80 must match.") },
  validate: ({ matches }) => patternErrors(["matches"], matches),
};
