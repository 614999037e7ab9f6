# cspell:ignore iidfile
setUp: |
  REGISTRY=registry.workbook.example
  mkdir app; cd app
  printf 'FROM busybox:1.37 AS first\nARG A\nRUN echo "The value of the build argument is $A" > /a\nFROM first\nENV B=1\n' > Dockerfile
  echo 'FROM alpine' > Other
  docker build -t app --build-arg A=old .
  docker build -t app -t $REGISTRY/app -t $REGISTRY/app:2 .
  docker login $REGISTRY -u learner -p secret
  docker save app -o ../app.tar

shared: |
  --quiet --no-trunc --format={{.Size}}
  ! --platform=linux/arm64

noEffect:
  BuildKit always loads the image, and leaves no intermediate containers or parent images: |
    build: force-rm load rm
    rmi: no-prune
  Every command that could show a container is refused: |
    run: name rm
  It hides only a progress bar: |
    load: quiet

commands:
  build:
    target: . -t $REGISTRY/app
    cases: |
      --tag=a --file=Other --build-arg=A=1 --target=first --label=a=b --no-cache --iidfile=id --push --progress=quiet
      echo 'RUN --mount=type=secret,id=a cat /run/secrets/a' >> Dockerfile; run [[--secret=id=a,src=Other]]
  history, inspect:
    target: app
    cases: |
      --human=false
      ! --type=container
  images:
    cases: --all --digests --filter=reference=app
  load:
    target: -i ../app.tar
    cases: verb [[--input=../app.tar]]
  login:
    target: $REGISTRY
    cases: |
      run [[--username=learner | -u other]] [[--password=secret | -p other]]
      echo secret | run -u learner [[--password-stdin]]
  image prune:
    cases: run [[--all]] [[--force]]
  pull:
    target: nginx
  push:
    target: $REGISTRY/app
    cases: --all-tags
  rmi:
    target: app
    cases: verb $(docker images -q app) [[--force]]
  run:
    suffix: app sh -c 'id; pwd; env; cat'
    cases: |
      --env=A=1 --entrypoint=echo --user=1000 --workdir=/tmp
      docker run [[--tty]] app sh -c 'echo a >&2' 2> /dev/null
      echo a | run [[--interactive]]
  save:
    target: app -o a.tar
    cases: --output=b.tar
