import { expect, test } from "vitest";
import { advance, boot, exec, type World } from "../../index.ts";
import { parseImageName } from "../../api/image-name.ts";
import { imageNamed } from "./image-store.ts";
import { hasTag } from "./image-tags.ts";

function isThere(name: string): boolean {
  const image = imageNamed(name, {});
  return image !== undefined && hasTag(image, parseImageName(name).tag);
}

// Source: docker-library/official-images, library/*; kubernetes.io, the examples of its tasks.
test.each([
  "nginx",
  "nginx:latest",
  "nginx:1",
  "nginx:1.7.9",
  "nginx:1.14.2",
  "nginx:1.16.1",
  "nginx:1.29.4-alpine3.22-slim",
  "nginx:stable-alpine",
  "nginx:mainline",
  "nginx:alpine",
  "nginx:alpine3.22",
  "httpd:2.4-alpine",
  "busybox:1.28",
  "busybox:1.36.1-musl",
  "busybox:glibc",
  "alpine:3.22.2",
  "alpine:edge",
  "alpine:20250108",
  "redis:7.4",
  "redis:32bit",
  "redis:5.0.4",
  "mysql:5.6",
  "mysql:9.5.0-oraclelinux9",
  "mariadb:11.8",
  "postgres:18beta1",
  "postgres:9.6.24-alpine",
  "perl:5.34.0",
  "debian:bookworm-slim",
  "debian:13",
  "ubuntu:22.04",
  "ubuntu:noble-20250910",
  "curlimages/curl:8.16.0",
  "registry.k8s.io/pause:3.10.1",
  "registry.k8s.io/e2e-test-images/agnhost:2.40",
  "polinux/stress:1.0.4",
  "traefik/whoami:v1.10",
  "workbook.example/web-app:1.0",
  "workbook.example/web-app:2",
])("%s can be pulled", (name) => expect(isThere(name)).toBe(true));

test.each([
  "nginx:1.161",
  "nginx:1.91",
  "nginx:2",
  "nginx:999",
  "nginx:latst",
  "nginx:does-not-exist",
  "nginx:v2",
  "nginx:v1.27",
  "busybox:v1.36",
  "postgres:v16-alpine",
  "nginx:typo",
  "busybox:1.361",
  "redis:70",
  "httpd:2.44",
  "alpine:3.222",
  "postgres:160",
  "workbook.example/web-app:nope",
])("%s is a mistake", (name) => expect(isThere(name)).toBe(false));

test("a node that has pulled everything has builds with a plain number too, and no misspelt tags", () => {
  const world = boot({ nodes: [{ name: "worker-1", images: "all" }] }, { seed: 1 });
  const run = (tag: string, from: World): World =>
    exec(from, `kubectl run p${tag.replace(".", "-")} --image=nginx:${tag}`).world;
  const later = advance(
    ["1.27", "2", "1.161", "nope"].reduce((from, tag) => run(tag, from), world),
    { for: 5000 },
  );
  expect(
    exec(later, "kubectl get pods -o custom-columns=IMAGE:.spec.containers[0].image,PHASE:.status.phase --no-headers")
      .stdout,
  ).toBe("nginx:1.161   Pending\nnginx:1.27    Running\nnginx:2       Running\nnginx:nope    Pending\n");
});
