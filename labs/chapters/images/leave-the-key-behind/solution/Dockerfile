FROM busybox:1.37 AS build
WORKDIR /build
COPY render.sh prices.csv ./
RUN --mount=type=secret,id=license,target=/build/license.key sh render.sh > index.html
FROM nginx:1.27-alpine
COPY --from=build /build/index.html /usr/share/nginx/html/
