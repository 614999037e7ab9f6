title: Generate a page before the server starts
task: |
  The Deployment `<<app>>` in the namespace `<<namespace>>` serves the files in `/usr/share/nginx/html`. Do not give its nginx container a command, arguments or hooks.

  1. Add a container named `<<name>>`, with the image `busybox:1.37`, that runs to completion before nginx starts.
  2. Use it to write `index.html`, so that each Pod responds with `<<greeting>> POD`, where `POD` is its own name.
checks:
  init: The init container completes, and the Pod starts
  page: A new Pod serves a page with its name
  command: The nginx container starts as before
phrases:
  init: no init container that runs to completion has this name and image
  command: a container has a command, arguments or a hook
explanation: |
  An init container passes files on through a shared volume, which each container may mount at a different path. By default, a Pod's host name is its name, and the downward API provides it too.
