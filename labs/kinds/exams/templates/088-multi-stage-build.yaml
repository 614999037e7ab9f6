version: 2
covers: { ckad: design/images, cks: supply-chain/images }
chapter: images
variables:
  tag: ["1.2", "2.4", "3.1"]
  user: { from: 1100, to: 1900, step: 100 }
  image: <<app>>:<<tag>>
  run: docker run --rm <<image>>
files:
  /opt/<<app>>/Dockerfile: |
    FROM busybox:1.37
    WORKDIR /build
    COPY render.sh license.key ./
    RUN sh render.sh > /report.txt
    CMD ["cat", "/report.txt"]
  /opt/<<app>>/render.sh: |
    test -s license.key && echo "Report of <<app>>"
  /opt/<<app>>/license.key: key-<<elsewhere>>
durationSeconds: 1
checks:
  - id: built
    conditions: [{ command: <<run>>, matches: ^Report of <<app>>$ }]
  - id: clean
    points: 3
    conditions:
      - { command: <<run>>, matches: ^Report of <<app>>$ }
      - {
          command: docker run --rm --entrypoint find <<image>> / -name license.key -o -name render.sh,
          cel: stdout == "",
        }
      # The archive has the files of every layer, including those that a later layer deletes or renames.
      - command: docker save <<image>> | grep -c -e key-<<elsewhere>> -e 'test -s license.key &&'; true
        cel: stdout == "0"
        phrase: in-a-layer
      - { command: "grep -ci '^ *FROM ' /opt/<<app>>/Dockerfile", matches: "^[2-9]$" }
  - id: user
    conditions: [{ command: docker run --rm --entrypoint id <<image>> -u, matches: ^<<user>>$ }]
solution: |
  cd /opt/<<app>>
  cat > Dockerfile <<'EOF'
  FROM busybox:1.37 AS build
  WORKDIR /build
  COPY render.sh license.key ./
  RUN sh render.sh > /report.txt
  FROM busybox:1.37
  COPY --from=build /report.txt /report.txt
  USER <<user>>
  CMD ["cat", "/report.txt"]
  EOF
  docker build -t <<image>> .
  <<run>>
right:
  stage-by-number: { replace: { " AS build": "", --from=build: --from=0, USER <<user>>: "USER <<user>>:<<user>>" } }
  copies-a-directory:
    replace:
      "> /report.txt": "> /report.txt && mkdir /out && mv /report.txt /out"
      COPY --from=build /report.txt /report.txt: "COPY --from=build /out /\nRUN rm -f /license.key"
wrong:
  copied-from-the-stage-and-deleted:
    replace: { USER <<user>>: "COPY --from=build /build /b\nRUN rm -r /b\nUSER <<user>>" }
    fails: clean
  deleted-in-a-later-layer:
    replace: { "FROM busybox:1.37\nCOPY --from=build /report.txt /report.txt": RUN rm license.key render.sh }
    fails: clean
  still-root: { replace: { USER <<user>>: "" }, fails: user }
