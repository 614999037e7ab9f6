standard: [detours]
right:
  alpine:
    files:
      { Dockerfile: "FROM nginxinc/nginx-unprivileged:1.28-alpine\nCOPY index.html /usr/share/nginx/html/index.html\n" }
  working-directory:
    files:
      {
        Dockerfile: "FROM nginxinc/nginx-unprivileged:1.27\nWORKDIR /usr/share/nginx/html\nCOPY *.html ./\nEXPOSE 8080\n",
      }
  other-server:
    files:
      {
        Dockerfile: "FROM busybox:1.37\nCOPY index.html /srv/\nUSER 1000\nCMD [\"httpd\", \"-f\", \"-p\", \"8080\", \"-h\", \"/srv\"]\n",
      }
wrong:
  ordinary-nginx:
    files: { Dockerfile: "FROM nginx:1.28\nCOPY index.html /usr/share/nginx/html/\n" }
    fails: page
  no-page:
    files: { Dockerfile: "FROM nginxinc/nginx-unprivileged:1.28\n" }
    fails: page
  back-to-root:
    edits: { Dockerfile: "+USER root\n" }
    fails: user
  latest:
    files: { Dockerfile: "FROM nginxinc/nginx-unprivileged:latest\nCOPY index.html /usr/share/nginx/html/\n" }
    fails: version
  copies-everything:
    files: { Dockerfile: "FROM nginxinc/nginx-unprivileged:1.28\nCOPY . /usr/share/nginx/html/\n" }
    fails: contents
  notes-elsewhere:
    edits: { Dockerfile: "+COPY notes.txt /opt/\n" }
    fails: contents
  deletes-the-notes-later:
    edits: { Dockerfile: "+COPY notes.txt /tmp/\n+USER root\n+RUN rm /tmp/notes.txt\n+USER 101\n" }
    fails: contents
  copies-the-dockerfile:
    edits: { Dockerfile: "+COPY Dockerfile /usr/share/nginx/html/\n" }
    fails: contents
    message: contents/other
  dockerfile-elsewhere:
    edits: { Dockerfile: "+COPY Dockerfile /opt/\n" }
    fails: contents
    message: contents/other
blind:
  right:
    - says: Uses the Alpine variant, WORKDIR and a numeric user
      files:
        Dockerfile: |
          FROM docker.io/nginxinc/nginx-unprivileged:1.28-alpine
          WORKDIR /usr/share/nginx/html
          COPY --chown=101:101 index.html .
          USER 101
          EXPOSE 8080
    - says: Takes the version from an argument, and copies by pattern
      files:
        Dockerfile: |
          ARG VERSION=1.28
          FROM nginxinc/nginx-unprivileged:${VERSION}
          COPY *.html /usr/share/nginx/html/
  wrong:
    - says: Removes the other files in a later layer
      files:
        Dockerfile: |
          FROM nginxinc/nginx-unprivileged:1.28
          USER root
          COPY . /usr/share/nginx/html/
          RUN rm /usr/share/nginx/html/notes.txt /usr/share/nginx/html/Dockerfile
          USER 101
    - says: Uses the moving tag stable
      files:
        Dockerfile: |
          FROM nginxinc/nginx-unprivileged:stable
          COPY index.html /usr/share/nginx/html/
    - says: Copies everything to another directory too
      files:
        Dockerfile: |
          FROM nginxinc/nginx-unprivileged:1.28
          COPY . /src/
          COPY index.html /usr/share/nginx/html/
