steps:
  pushed: Complete the `Dockerfile` so that nginx serves the canteen's menu, `index.html`. Build the image and push it to `registry.workbook.example/public/menu`, as the user `learner` with the password `secret`.
  running, page: The nodes can now pull your image from `registry.workbook.example/public/menu`. Run it in a Deployment named `menu`, so that the canteen gets its page.
checks:
  pushed:
    title: The registry has the image
    proves: Nodes pull from a registry. They cannot see the images on your machine.
  running: { title: The Deployment menu runs your image }
  page:
    title: nginx serves the menu
    proves: The page traveled from your directory to the node as a layer of the image.
messages:
  pushed:
    expected: a tag in the repository public/menu
    observed: the registry has none
    happened: The registry has no image in `public/menu`.
    next: Check that `docker images` lists the full name, then read what `docker push` says.
  running:
    expected: a Deployment menu with an image from public/menu
    happened: No Deployment named `menu` uses an image from `registry.workbook.example/public/menu`.
    next: "`kubectl get deployments -o wide` shows the names and images."
  running/ready:
    expected: a ready Pod
    happened: The Deployment `menu` exists, but its rollout did not finish.
    next: Run `kubectl get pods`, then read the Pod's events or its log.
  page:
    expected: the menu
    happened: "`menu` did not serve today's lentil soup."
    next: "`docker run --rm IMAGE ls -l /usr/share/nginx/html` shows what your image has there. Push the correction under a new tag, and update the Deployment."
  page/image:
    expected: the menu in the image itself
    observed: a plain Pod with that image does not serve it
    happened: Your Pod serves the menu, but a fresh Pod from its image did not.
    next: "`docker run --rm IMAGE ls -l /usr/share/nginx/html` shows what your image has there."
milestones:
  built:
    gained: Your machine now has an image that is named for the registry.
hints:
  - "There are four steps: build, log in, push and deploy. `docker images` shows what you have built, and `kubectl get pods` what runs."
  - The Dockerfile needs a base image and one `COPY`. The image's name says where `docker push` sends it, so it must begin with the registry.
  - Write `FROM nginx:1.27-alpine` and `COPY index.html /usr/share/nginx/html/`. Run `docker build -t registry.workbook.example/public/menu:1.0 .`, log in and push. Then use that name in `kubectl create deployment menu --image=…`.
