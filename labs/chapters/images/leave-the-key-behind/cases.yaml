right:
  unnamed-stage-with-secret:
    files:
      Dockerfile: |
        FROM busybox:1.37
        WORKDIR /src
        COPY *.sh *.csv ./
        RUN --mount=type=secret,id=license,target=license.key mkdir /out && sh render.sh > /out/index.html

        FROM nginx:1.27-alpine
        COPY --from=0 /out/ /usr/share/nginx/html/
  bound-context-with-secret:
    files:
      Dockerfile: |
        FROM nginx:1.27-alpine
        RUN --mount=type=bind,target=/build --mount=type=secret,id=license,target=/build/license.key cd /build && sh render.sh > /usr/share/nginx/html/index.html
  nginx-as-builder:
    edits:
      Dockerfile: |
        -FROM busybox:1.37 AS build
        +FROM nginx:1.27-alpine AS build
  links-to-the-default-path:
    edits:
      Dockerfile: |
        -RUN --mount=type=secret,id=license,target=/build/license.key sh render.sh > index.html
        +RUN --mount=type=secret,id=license,required ln -s /run/secrets/license license.key && sh render.sh > index.html
  binds-the-other-files:
    files:
      Dockerfile: |
        FROM nginx:1.27-alpine
        WORKDIR /build
        RUN --mount=src=render.sh,dst=render.sh --mount=src=prices.csv,dst=prices.csv \
            --mount=type=secret,id=license,dst=license.key sh render.sh > /usr/share/nginx/html/index.html
  alpine-as-builder:
    edits:
      Dockerfile: |
        -FROM busybox:1.37 AS build
        +FROM alpine:3.22 AS build
wrong:
  expects-the-old-key:
    files:
      Dockerfile: |
        FROM busybox:1.37
        COPY render.sh prices.csv ./
        RUN --mount=type=secret,id=license,target=/license.key grep -q KEY-7f3a9c license.key && sh render.sh > /index.html
        FROM nginx:1.27-alpine
        COPY --from=0 /index.html /usr/share/nginx/html/
    fails: secret
    message: secret/build
  key-in-the-first-stage:
    move: half-repair
    edits:
      Dockerfile: |
        -COPY render.sh prices.csv ./
        -RUN --mount=type=secret,id=license,target=/build/license.key sh render.sh > index.html
        +COPY render.sh prices.csv license.key ./
        +RUN sh render.sh > index.html
    fails: secret
  copies-everything-into-the-first-stage:
    edits:
      Dockerfile: |
        -COPY render.sh prices.csv ./
        +COPY . .
    fails: secret
  copies-the-secret:
    edits:
      Dockerfile: |
        -RUN --mount=type=secret,id=license,target=/build/license.key sh render.sh > index.html
        +RUN --mount=type=secret,id=license cp /run/secrets/license license.key && sh render.sh > index.html
    fails: secret
  key-in-the-dockerfile:
    edits:
      Dockerfile: |
        -RUN --mount=type=secret,id=license,target=/build/license.key sh render.sh > index.html
        +RUN echo KEY-7f3a9c > license.key && sh render.sh > index.html
    fails: secret
    message: secret/unused
  deletes-in-the-same-run:
    edits:
      Dockerfile: |
        -FROM busybox:1.37 AS build
        -WORKDIR /build
        -COPY render.sh prices.csv ./
        -RUN --mount=type=secret,id=license,target=/build/license.key sh render.sh > index.html
        -FROM nginx:1.27-alpine
        -COPY --from=build /build/index.html /usr/share/nginx/html/
        +FROM nginx:1.27-alpine
        +WORKDIR /build
        +COPY render.sh prices.csv license.key ./
        +RUN sh render.sh > /usr/share/nginx/html/index.html && rm render.sh prices.csv license.key
    fails: key
  copies-the-whole-directory:
    edits:
      Dockerfile: |
        -COPY --from=build /build/index.html /usr/share/nginx/html/
        +COPY --from=build /build/ /usr/share/nginx/html/
    fails: costs
  ships-the-key:
    edits:
      Dockerfile: |
        -COPY --from=build /build/index.html /usr/share/nginx/html/
        +COPY --from=build /build/index.html /usr/share/nginx/html/
        +COPY license.key /
    fails: key
  ships-the-costs:
    edits:
      Dockerfile: |
        -COPY --from=build /build/index.html /usr/share/nginx/html/
        +COPY --from=build /build/index.html /build/prices.csv /usr/share/nginx/html/
    fails: costs
  no-page:
    edits:
      Dockerfile: |
        -FROM busybox:1.37 AS build
        -WORKDIR /build
        -COPY render.sh prices.csv ./
        -RUN --mount=type=secret,id=license,target=/build/license.key sh render.sh > index.html
        -FROM nginx:1.27-alpine
        -COPY --from=build /build/index.html /usr/share/nginx/html/
        +FROM nginx:1.27-alpine
    fails: page
  no-server:
    move: harmful
    edits:
      Dockerfile: |
        -FROM nginx:1.27-alpine
        +FROM busybox:1.37
    fails: page
    message: page/server
  fixed-page:
    edits:
      Dockerfile: |
        -FROM busybox:1.37 AS build
        -WORKDIR /build
        -COPY render.sh prices.csv ./
        -RUN --mount=type=secret,id=license,target=/build/license.key sh render.sh > index.html
        -FROM nginx:1.27-alpine
        -COPY --from=build /build/index.html /usr/share/nginx/html/
        +FROM nginx:1.27-alpine
        +RUN echo "<p>cake: 4.50</p>" > /usr/share/nginx/html/index.html
    fails: page
    message: page/generated
standard: [detours]
blind:
  right:
    - says: Renders in a separate stage, with the secret mounted as license.key
      files:
        Dockerfile: |
          FROM nginx:1.27-alpine AS render
          WORKDIR /build
          COPY render.sh prices.csv ./
          RUN --mount=type=secret,id=license,target=/build/license.key,required=true sh render.sh > index.html

          FROM nginx:1.27-alpine
          COPY --from=render /build/index.html /usr/share/nginx/html/index.html
    - says: Renders in one stage, with bind mounts and a link to the secret in a tmpfs
      files:
        Dockerfile: |
          FROM nginx:1.27-alpine
          RUN --mount=type=secret,id=license \
              --mount=type=bind,source=render.sh,target=/src/render.sh \
              --mount=type=bind,source=prices.csv,target=/src/prices.csv \
              --mount=type=tmpfs,target=/tmp \
              cd /tmp \
           && ln -s /run/secrets/license license.key \
           && ln -s /src/prices.csv prices.csv \
           && sh /src/render.sh > /usr/share/nginx/html/index.html
  wrong:
    - says: Renders in an unnamed BusyBox stage
      files:
        Dockerfile: |
          FROM busybox:1.37
          WORKDIR /src
          COPY . .
          RUN mkdir /out && sh render.sh > /out/index.html

          FROM nginx:1.27-alpine
          COPY --from=0 /out/ /usr/share/nginx/html/
    - says: Bind-mounts the build context for one step
      files:
        Dockerfile: |
          FROM nginx:1.27-alpine
          RUN --mount=type=bind,target=/build cd /build && sh render.sh > /usr/share/nginx/html/index.html
    - says: Deletes the files in the step that renders
      files:
        Dockerfile: |
          FROM nginx:1.27-alpine
          WORKDIR /build
          COPY render.sh prices.csv license.key ./
          RUN sh render.sh > /usr/share/nginx/html/index.html && rm -rf /build/*
    - says: Leaves the key behind, but copies the costs
      files:
        Dockerfile: |
          FROM nginx:1.27-alpine AS build
          WORKDIR /build
          COPY render.sh prices.csv license.key ./
          RUN sh render.sh > index.html && rm license.key

          FROM nginx:1.27-alpine
          COPY --from=build /build/ /usr/share/nginx/html/
    - says: Writes the page by hand
      files:
        Dockerfile: |
          FROM nginx:1.27-alpine
          RUN printf '<p>tea: 3.00</p>\n<p>cake: 4.50</p>\n' > /usr/share/nginx/html/index.html
