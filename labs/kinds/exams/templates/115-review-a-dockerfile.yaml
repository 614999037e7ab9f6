version: 2
covers: { cks: supply-chain/images }
chapter: images
variables:
  tag: ["1.2", "2.4", "3.1"]
  token: [tk-4417-amber, tk-9052-birch, tk-6638-coral]
  image: <<app>>:<<tag>>
  run: docker run --rm -e API_TOKEN=given <<image>>
files:
  /opt/<<app>>/Dockerfile: |
    FROM debian:12
    ENV API_TOKEN=<<token>>
    COPY . /app
    USER root
    CMD ["sh", "/app/report.sh"]
  /opt/<<app>>/report.sh: |
    test -n "$API_TOKEN" && echo "Report of <<app>>"
  /opt/<<app>>/.env: API_TOKEN=<<token>>
durationSeconds: 1
checks:
  - id: small
    points: 2
    conditions:
      - { command: <<run>>, matches: ^Report of <<app>>$ }
      - { command: "docker image inspect <<image>> | jq '.[0].Size'", cel: int(stdout) < 20000000 }
  - id: token
    points: 2
    conditions:
      - { command: <<run>>, matches: ^Report of <<app>>$ }
      # The archive has the image's configuration, its history and the files of every layer.
      - { command: docker save <<image>> | grep -c <<token>>; true, cel: stdout == "0", phrase: has-token }
  - id: user
    conditions: [{ command: docker run --rm --entrypoint id <<image>> -u, matches: '^[1-9]\d*$' }]
solution: |
  cd /opt/<<app>>
  ls -A
  cat > Dockerfile <<'EOF'
  FROM busybox:1.37
  COPY report.sh /app/
  USER 10001
  CMD ["sh", "/app/report.sh"]
  EOF
  docker build -t <<image>> .
  <<run>>
right:
  ignored-files:
    replace: { busybox:1.37: alpine, COPY report.sh: COPY ., ls -A: "printf '.env\\nDockerfile\\n' > .dockerignore" }
  clean-dockerfile-copied: { replace: { COPY report.sh: COPY ., ls -A: echo .env > .dockerignore } }
  token-file-emptied: { replace: { COPY report.sh: COPY ., ls -A: echo API_TOKEN= > .env } }
  removes-an-ignored-file:
    replace: { COPY report.sh /app/: "COPY . /app/\nRUN rm -f /app/.env", ls -A: echo .env > .dockerignore }
wrong:
  directory-deleted-later:
    replace: { COPY report.sh /app/: "COPY . /src\nRUN mkdir /app && cp /src/report.sh /app/ && rm -rf /src" }
    fails: token
  renamed: { replace: { COPY report.sh /app/: "COPY report.sh /app/\nCOPY .env /app/settings" }, fails: token }
  everything-copied: { replace: { COPY report.sh: COPY . }, fails: token }
  deleted-in-a-later-layer: { replace: { COPY report.sh /app/: "COPY . /app/\nRUN rm /app/.env" }, fails: token }
  same-base: { replace: { busybox:1.37: debian:12 }, fails: small }
  token-in-a-comment:
    replace: { COPY report.sh: "# ENV API_TOKEN=<<token>>\nCOPY .", ls -A: echo .env > .dockerignore }
    fails: token
