title: Keep build files out of an image
task: |
  The Dockerfile in `/opt/<<app>>` builds an image that prints a report. Change it, and use `docker`.

  1. Build it as the local image `<<image>>`, which must still print the report.
  2. Use a multi-stage build, so that no layer of that image contains `license.key` or `render.sh`.
  3. Its containers must run with the user ID <<user>> by default.
checks:
  built: The image prints the report
  clean: No layer contains the build files
  user: The image's user is <<user>>
phrases:
  in-a-layer: a layer of `<<image>>` has the contents of `license.key` or `render.sh`
explanation: |
  Deleting a file in a later layer only hides it. The final image has only the layers of the last stage, including those of its base image. `COPY --from` brings the result into that stage. The earlier stage stays in the build cache, so pass a real key with `docker build --secret` and `RUN --mount=type=secret`.
