// The image of the book's project. Source: the Dockerfile in labs/project/app. Its programs are in ../tea-shop.
import { type Disk, fileAt } from "../../os/files/file-system.ts";
import { type Image, image, server, STANDARD_PATH } from "./image.ts";
import { ALPINE_LAYER, extendLayer } from "./layer.ts";

const node = server({ name: "tea-shop" });

export const teaShopImage: Image = image(["workbook.example/tea-shop"], {
  tags: ["1.0", "1.1", "1.2", "1.3", "1.4", "2.0"],
  tagVariable: "SHOP_VERSION",
  sizeBytes: 60_000_000,
  layer: extendLayer(ALPINE_LAYER, { account: { name: "node", id: 1000 } }),
  files: { "/app/shop.js": "// workbook: not simulated: the shop's source files\n" },
  environment: { PATH: STANDARD_PATH },
  workingDirectory: "/app",
  uid: 1000,
  entrypoint: ["node", "/app/shop.js"],
  command: ["web"],
  servers: { node },
});

/** The API of the incidents with a leader and replicas. */
export const orderStoreImage: Image = {
  ...teaShopImage,
  names: ["workbook.example/order-store"],
  tags: ["1.0", "1.1"],
  files: { "/app/order-store.js": "// workbook: not simulated: the program's source files\n" },
  entrypoint: ["node", "/app/order-store.js"],
  command: [],
};

/** An image that is built on `node` runs the model, instead of a placeholder, if it has the shop's files in /app. */
export function withTeaShopIfCopied(base: Image, disk: Disk): Image {
  const isShop = base.names[0] === "node" && /"name": *"tea-shop"/.test(fileAt(disk, "/app/package.json")?.text ?? "");
  if (!isShop) return base;
  const { isPlaceholder: _, ...real } = base;
  const notice = "workbook: this image runs a model of the tea shop, so changes to its code have no effect";
  return { ...real, servers: { node: { ...node, logLines: [notice] } } };
}
