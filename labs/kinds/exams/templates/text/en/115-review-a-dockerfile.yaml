title: Reduce what an image contains
task: |
  Correct the Dockerfile in `/opt/<<app>>`, and build it with `docker` as the local image `<<image>>`. It must still print its report when it is run with the variable `API_TOKEN`.

  1. The image must be smaller than 20 MB. The script needs only a POSIX shell.
  2. The token must be neither in the image's configuration nor in any of its layers.
  3. Its containers must not run as root by default.
checks:
  small: The image works, and is smaller than 20 MB
  token: The image does not contain the token
  user: The image's user is not root
phrases:
  has-token: the token is in the configuration, the history or a layer of `<<image>>`
explanation: |
  Anyone who can pull an image can read its `ENV` values and every layer. `COPY .` also copies hidden files such as `.env`, so name the files or write a `.dockerignore`.
