title: Change, build and publish an image
task: |
  `/opt/<<app>>` contains a Dockerfile. Use `docker` or `podman`.

  1. Change the Dockerfile so that containers have the environment variable `STAGE=<<stage>>`.
  2. Build the image and push it as `<<image>>`. The registry's user is `learner`, with the password `secret`.
  3. Save the image under that name in the archive `/opt/answers/<<app>>.tar`.
checks:
  pushed: The registry has the tag <<tag>>
  variable: A container of the pushed image has the variable
  saved: The archive contains the image
explanation: |
  `ENV` sets a variable in the image, whereas `ARG` lasts only for the build. `docker save` writes an image with its layers and name; `docker export` writes only a container's files.
