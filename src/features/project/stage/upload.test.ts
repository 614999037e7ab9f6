import { expect, test } from "vitest";
import { readApplication } from "../../../lab-files/application.ts";
import { openEdition } from "../../../translations/edition.ts";
import { readUpload } from "./upload.ts";

const stage = {
  project: "project",
  number: 1,
  directories: ["deploy/"],
  allDirectories: ["deploy/", "staging/"],
  allReadOnly: ["provided/apply.sh"],
  scorecard: [{ id: "project/open" }, { id: "project/staging" }],
};

test.each([
  [{ "x/y/workbook.yaml": "", "x/y/deploy/a.yaml": "a", "x/y/saved/1-stage-1/deploy/b.yaml": "" }],
  [{ "repository/deploy/a.yaml": "a" }],
  [{ "deploy/a.yaml": "a" }],
])("the answer is found in %j", (uploaded) => {
  expect(readUpload(stage, uploaded).set.files).toEqual({ "deploy/a.yaml": "a" });
});

test("a later stage's directory is taken whole, without what the product wrote", () => {
  const own = { "deploy/.env": "a", "staging/b.yaml": "b", "notes.md": "c" };
  const written = {
    "workbook.yaml": "lab: project/staging\n",
    "provided/apply.sh": "",
    "app/web.js": "",
    "task.md": "",
  };
  const { set, versions, leftOut } = readUpload(stage, {
    ...own,
    ...written,
    "deploy/.a.swp": "\0",
    "saved/1-stage-1/deploy/a": "",
  });
  expect([set.stage, set.files, versions.length, leftOut]).toEqual([2, own, 1, ["deploy/.a.swp"]]);
});

test.each(["en", "zh-Hans"])("a download in %s comes back without the shop's scripts and README", (language) => {
  const readme = openEdition(".", language).localize("static/class/tea-shop.md").text;
  const { set, leftOut } = readUpload(stage, { ...readApplication("."), "README.md": readme, "deploy/a.yaml": "a" });
  expect([set.files, leftOut]).toEqual([{ "deploy/a.yaml": "a" }, []]);
});

test("binary files are kept, and one that does not fit displaces nothing else", () => {
  const own = { "deploy/a.yaml": "a", "deploy/a.tgz": "\0", "notes.md": "b", ".key": "\udcff" };
  const large = { "photo.png": "\0".repeat(300_000), "saved/1-stage-1/deploy/b.tgz": "\0".repeat(300_000) };
  const { set, leftOut } = readUpload(stage, { ...large, ...own });
  expect([set.files, leftOut]).toEqual([own, Object.keys(large)]);
});

test("the learner's own README and local/ are kept", () => {
  const own = { "deploy/a.yaml": "a", "README.md": "Mine", "local/notes.md": "b" };
  expect(readUpload(stage, own).set.files).toEqual(own);
});

test.each([
  [{ "other/a.yaml": "" }, "Nothing was found"],
  [{ "deploy/a.yaml": "a".repeat(300_000) }, "at most"],
])("an upload is refused (%#)", (uploaded, message) => {
  expect(readUpload(stage, uploaded)).toContain(message);
});
