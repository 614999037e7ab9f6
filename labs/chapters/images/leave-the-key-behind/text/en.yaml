steps:
  key, costs: |-
    This image goes to a customer, who can still extract the deleted `license.key` and `prices.csv`. Change the `Dockerfile` so that it ships the generated page without them, and press **Apply**.

    `docker save prices:1.0 | grep -c KEY-7f3a9c`
  secret: The image is clean, but the build cache keeps whatever any stage copies. Give `render.sh` its key from the build secret `license`, which **Apply** already passes.
checks:
  key:
    title: No layer contains the license key
  costs:
    title: No layer contains the purchase costs
    proves: The layers of earlier stages do not become part of the image.
  secret:
    title: The key comes from the build secret, and stays out of the build cache
    proves: A secret mount exists only while its instruction runs.
  page:
    title: The image is still nginx, with a page generated from prices.csv
messages:
  key:
    expected: an image without the key
    observed: a layer that contains it
    happened: A layer of the image still contains the key.
    next: Run `docker history prices:1.0`, and find the instruction whose layer has the key.
  costs:
    expected: an image without prices.csv
    observed: a layer that contains it
    happened: A layer of the image still contains your purchase costs.
    next: Run `docker history prices:1.0`, and compare what each `COPY` adds with what nginx needs.
  secret:
    expected: a build that leaves no key in the cache
    observed: the key can be read from the build cache
    happened: The key can be read from the build cache.
    next: The cache keeps the layers of every stage. Copy only the other files, by name, and mount the key where `render.sh` reads it.
  secret/build:
    expected: a build that also works with a new key
    observed: the build fails
    next: Read the key from the secret `license`, and do not depend on its value.
  secret/unused:
    expected: a build that reads the key from the secret `license`
    observed: the build also succeeds if that secret holds no key
    next: Add a mount with `type=secret` to the `RUN` that calls `render.sh`.
  page:
    expected: the generated page
    happened: The image no longer has the generated page.
    next: Look at the image with `docker run --rm prices:1.0 ls -l /usr/share/nginx/html`.
  page/server:
    expected: nginx in the image
    next: "`docker history prices:1.0` shows the base image at the bottom. The last `FROM` decides it."
  page/generated:
    expected: a page that follows prices.csv
    observed: a new line in that file did not appear after a build
    next: Check that the build still runs `render.sh`.
hints:
  - Run `docker history prices:1.0`. Which layer has the files, and what size is the layer that deletes them?
  - Only the last stage's layers are shipped. Generate the page in an earlier stage, and copy just the result. Mount the key for that one `RUN` instead of copying it.
  - Begin with `FROM busybox:1.37 AS build`, and copy only `render.sh` and `prices.csv` to the working directory `/build`. Generate the page with `RUN --mount=type=secret,id=license,target=/build/license.key sh render.sh > index.html`. Then add `FROM nginx:1.27-alpine` and `COPY --from=build /build/index.html /usr/share/nginx/html/`.
simplified:
  - The simulated archive is not compressed, so `grep` can search it. You may have to unpack the layers of a real one first.
  - A real builder also keeps a local copy of the files that a step bind-mounts, so keep a real key outside the build context.
