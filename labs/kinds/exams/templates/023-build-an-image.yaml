version: 2
covers: { ckad: design/images }
chapter: images
variables:
  tag: ["1.4", "2.1", "3.0", "5.2"]
  stage: [staging, production, testing]
  image: registry.workbook.example/public/<<app>>:<<tag>>
files:
  /opt/<<app>>/Dockerfile: |
    FROM busybox:1.37
    COPY start.sh /start.sh
    CMD ["sh", "/start.sh"]
  /opt/<<app>>/start.sh: |
    echo "<<app>> runs in ${STAGE:-no stage}"
durationSeconds: 1
checks:
  - id: pushed
    points: 2
    conditions:
      - { command: curl -s https://registry.workbook.example/v2/public/<<app>>/tags/list, contains: '"<<tag>>"' }
  - id: variable
    points: 2
    conditions:
      - after:
          [kubectl -n <<namespace>> run graded --restart=Never --image-pull-policy=Always --image=<<image>>, sleep 10]
        command: kubectl -n <<namespace>> logs graded
        matches: ^<<app>> runs in <<stage>>$
      - after:
          - kubectl -n <<namespace>> run graded --restart=Never --image-pull-policy=Always --image=<<image>> --command -- printenv STAGE
          - sleep 10
        command: kubectl -n <<namespace>> logs graded
        matches: ^<<stage>>$
  - id: saved
    conditions:
      - { command: docker load -i /opt/answers/<<app>>.tar, contains: "<<app>>:<<tag>>" }
solution: |
  cd /opt/<<app>>
  echo 'ENV STAGE=<<stage>>' >> Dockerfile
  docker build -t <<image>> .
  docker login registry.workbook.example -u learner -p secret
  docker push <<image>>
  docker save -o /opt/answers/<<app>>.tar <<image>>
right:
  with-podman: { replace: { "docker ": "podman " } }
wrong:
  build-argument: { replace: { ENV STAGE: ARG STAGE }, fails: variable }
  only-in-the-script:
    replace:
      {
        "echo 'ENV STAGE=<<stage>>' >> Dockerfile": "echo 'ENV STAGE_NAME=x' >> Dockerfile; sed -i '1i STAGE=<<stage>>' start.sh",
      }
    fails: variable
  not-logged-in: { replace: { docker login: echo }, fails: pushed }
