import { expect, test } from "vitest";
import { EXAMPLE, scopesOf, valuesFilesOf, withFiles } from "./application.ts";

const SETTINGS = "replicas: 2\n";
const MANIFEST = "apiVersion: v1\nkind: Service\n";
const REPOSITORY = withFiles(
  EXAMPLE,
  {
    "app/chart/Chart.yaml": "apiVersion: v2\n",
    "app/chart/values.yaml": SETTINGS,
    "app/chart/values-live.yaml": SETTINGS,
    "app/chart/ci/small.yaml": SETTINGS,
    "app/chart/templates/all.yaml": "{{ include }}",
    "app/chart/charts/db/Chart.yaml": "apiVersion: v2\n",
    "app/chart/charts/db/values.yaml": SETTINGS,
    "app/environments/test/values.yaml": SETTINGS,
    "app/overlay/kustomization.yaml": "resources: []\n",
    "app/compose.yaml": SETTINGS,
  },
  [],
);

test("the page offers the outermost charts, the kustomizations, and the values that do not apply anyway", () => {
  expect(scopesOf(REPOSITORY)).toEqual(["app/chart", "app/overlay"]);
  expect(valuesFilesOf(REPOSITORY)).toEqual([
    "app/chart/ci/small.yaml",
    "app/chart/values-live.yaml",
    "app/environments/test/values.yaml",
  ]);
});

test("a values file joins a chart, and anything else replaces the application", () => {
  const joined = withFiles(REPOSITORY, { "mine.yaml": SETTINGS }, []);
  expect(joined).toMatchObject({ values: ["mine.yaml"], files: { ...REPOSITORY.files, "mine.yaml": SETTINGS } });
  expect(withFiles(joined, { "web.yaml": MANIFEST }, [])).toEqual({
    files: { "web.yaml": MANIFEST },
    values: [],
    skipped: [],
  });
  expect(withFiles(EXAMPLE, { "mine.yaml": SETTINGS }, []).files).toEqual({ "mine.yaml": SETTINGS });
});
