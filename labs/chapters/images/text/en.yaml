title: Images and registries
quiz:
  push-under-running-pod:
    stem: "A Pod with `imagePullPolicy: Always` is running. You push a new build under its tag and wait five minutes. What does it run?"
    options:
      restarted: The new build, in a restarted container
      old: The old build, in the same container
      replaced: The new build, in a replacement Pod
    explanations:
      restarted: Nothing watches the registry. The policy is consulted only when a container is about to start anyway.
      old: The policy applies when a container starts, and a push gives the kubelet no reason to start one.
      replaced: A push changes no object in the cluster, so no controller has a reason to replace the Pod.
  restart-with-cached-tag:
    stem: A Deployment on a single node runs `web:1.0` with the default pull policy. You push a fix as `web:1.0` and run `kubectl rollout restart`. Which build do the new Pods run?
    options:
      cached: The one that was there before
      fixed: The one with the fix
      none: Neither, because the pull fails
    explanations:
      cached: The default for this tag is `IfNotPresent`, and the node already has an image of that name.
      fixed: A restart creates new Pods, but their node finds the tag in its cache and does not ask the registry.
      none: The kubelet attempts no pull at all, so it never learns that the tag has moved.
  deleted-in-a-later-layer:
    stem: A Dockerfile copies a token into the image, and a later `RUN rm` deletes it. Who can read the token?
    options:
      nobody: Nobody, because it was deleted
      builder: Only the machine that built it
      anyone: Anyone who can pull the image
    explanations:
      nobody: The deletion only hides the file from containers. The earlier layer is shipped unchanged, with the token in it.
      builder: A push uploads every layer of the image, including the one that the `COPY` instruction created.
      anyone: The token is still in the layer of the `COPY`, which `docker save` writes out with the others.
  logged-in-laptop:
    stem: You run `docker login` and push a private image. Then, in the same terminal, you start it with `kubectl run`. What happens to the Pod?
    options:
      runs: It starts with your credentials
      fails: It waits, because the pull is refused
      rejected: The API server rejects it
    explanations:
      runs: kubectl does not send your Docker credentials to the cluster, and the kubelet cannot read your files.
      fails: The node makes its own request to the registry, and without a pull secret it has no credentials.
      rejected: The API server does not contact the registry. It stores the Pod, and the failure appears on the node.
  default-policy:
    stem: "You create a Pod with `image: nginx` and no `imagePullPolicy`. Which policy does it get?"
    options:
      always: "`Always`"
      present: "`IfNotPresent`"
      never: "`Never`"
    explanations:
      always: A name with neither tag nor digest means `latest`, and for that tag the API server fills in `Always` when it creates the object.
      present: That is the default for a digest and for every tag except `latest`, which a bare name stands for.
      never: No image gets this policy by default. It is for images that were put on the node beforehand.
  tag-and-digest:
    stem: "A Pod names `web:1.0@sha256:…`, with the digest of the old build. The tag `1.0` has since moved to a new build. What does a new node pull?"
    options:
      tag: The build that the tag points to now
      error: Nothing, because the two disagree
      digest: The build with that hash
    explanations:
      tag: When a reference has both parts, the tag is only a note for people who read the manifest.
      error: The runtime does not compare them. It asks the registry for the digest and ignores the tag.
      digest: Only the digest is used for the pull, so this form is both readable and fixed.
  last-stage:
    stem: A Dockerfile compiles a program in a `golang` stage, and copies the binary into a final `alpine` stage. What is in the image?
    options:
      both: The layers of both stages
      final: Alpine and the one copied file
      binary: The binary without a base
    explanations:
      both: Each `FROM` starts again from its own base, and only the final stage becomes the image.
      final: The compiler and the source code stay in the first stage, whose layers are not shipped.
      binary: That would need `FROM scratch`. The last stage's base image is always part of the result.
  secret-namespace:
    stem: A pull secret works for Pods in `staging`. The same manifest fails with `ImagePullBackOff` in `production`. What is the likely fix?
    options:
      copy: Create the Secret in that namespace too
      prefix: Put the namespace before the Secret's name
      role: Grant the Pod a Role for Secrets
    explanations:
      copy: A Pod can refer only to Secrets in its own namespace, so each namespace needs one.
      prefix: An entry of `imagePullSecrets` has only a name, and cannot point into another namespace.
      role: The kubelet reads the pull secret, so the permissions of the Pod's own account play no part.
  short-name:
    stem: You build `kiosk:1.0` on your laptop, and use exactly that name in a Pod on a remote cluster. Where does the node look for it?
    options:
      laptop: On your laptop, through kubectl
      plane: On the control plane
      hub: In its cache, then on Docker Hub
    explanations:
      laptop: kubectl sends only the manifest. The node has no connection to the images on your machine.
      plane: The control plane stores objects, not images. Each node pulls for itself from a registry.
      hub: A name without a host refers to Docker Hub, so push the image and use its full name.
  always-cost:
    stem: "A container with `imagePullPolicy: Always` restarts, and its tag has not moved. What does the node do?"
    options:
      download: It downloads every layer again
      ask: It asks the registry, then reuses its layers
      skip: It starts without contacting the registry
    explanations:
      download: The runtime asks only which digest the tag has now, and downloads just the layers that it lacks.
      ask: The start is quick, but it depends on the registry, so it fails while the registry is down.
      skip: That describes `IfNotPresent`. With `Always`, every start of a container begins with a request to the registry.
  read-the-pull:
    stem: |-
      You have pushed `registry.workbook.example/public/menu:2.0`, but its Pod does not start. An event says:

      ```text
      Failed to pull image "registry.workbook.example/public/menu": rpc error: code = NotFound desc = failed to pull and unpack image "registry.workbook.example/public/menu:latest": failed to resolve image: registry.workbook.example/public/menu:latest: not found
      ```

      What is wrong?
    options:
      secret: The Pod has no pull secret
      cache: The node has cached an old build
      tag: The Pod does not name a tag
    explanations:
      secret: The registry did not ask for credentials. It reported that it has no image under that name and tag.
      cache: A cached build would start and run. This node asked the registry, which had nothing to send.
      tag: Without a tag, the node asks for `latest`, and pushing `2.0` did not create that tag.
  stage-inherits:
    stem: |-
      This Dockerfile has two stages, yet the image is as large as it was with one.

      ```docker
      FROM busybox:1.37 AS build
      COPY tools /tools
      RUN /tools/render > /index.html

      FROM build
      RUN rm -r /tools
      ```

      What is wrong?
    options:
      base: The last stage is based on the first
      late: The `rm` belongs in the first stage
      all: An image includes all of its stages
    explanations:
      base: "`FROM build` inherits every layer, including the tools. Start from a clean base, and take the page with `COPY --from=build`."
      late: It would still come after the layer that `COPY` made, and could only hide those files.
      all: An image has only the layers of the last stage and its base, which is why stages normally save space.
  flag-as-command:
    stem: |-
      On your laptop, `docker run` starts this image with `-text=hi`. In the cluster, the image is pulled, but its container fails with `executable file not found`.

      ```yaml
      containers:
        - name: echo
          image: hashicorp/http-echo:1.0
          command: ["-text=hi"]
      ```

      What is wrong?
    options:
      platform: The image was built for another kind of CPU
      shell: The image has no shell to run the command
      replaced: "`command` has replaced the entrypoint"
    explanations:
      platform: Then the pull would fail with `no match for platform`, or the program would be found and fail with `exec format error`.
      shell: The runtime starts the first item of `command` directly, without a shell. An image needs one only if you name it there.
      replaced: "`command` takes the place of `ENTRYPOINT`, so the runtime looks for a program named `-text=hi`. Put the option under `args`."
  which-digest:
    stem: A fix was pushed under the tag that `{pod}` uses, but the bug is still there. Show what identifies the exact build that this Pod runs.
    explanations:
      right: The kubelet records the digest in the Pod's status, as the image ID. It stays the same wherever the tag moves.
      wrong: On your machine and in the registry, the tag leads to the newer build. Look for what the kubelet reports about the container.
  largest-layer:
    stem: This image is far larger than the files in its container, and you have no Dockerfile. Show what took up the space, and how much.
    explanations:
      right: One `RUN` added a layer of {megabytes} MB. The `rm` after it only hides that file, so every node still downloads it.
      wrong: A container sees only the final files. Docker can list an image's layers, if you give its name and its tag.
  tools-left-behind:
    stem: The last command still finds `tool` in the image's layers. Keep it out of them, but still use it to generate `/page`. The image must keep `cat`.
    explanations:
      right: "`FROM {stage}` inherited every layer of the first stage. Docker ships only the last stage and its base, and neither has the tool now."
      wrong: The tool must still write the page, and deleting it only hides it. Which layers does the last stage begin with?
  unused-pull-secret:
    stem: Both Secrets hold the right user name and password, yet the pull is refused. Make the Pod run this image.
    explanations:
      right: The kubelet ignores an `Opaque` Secret here. `kubectl create secret docker-registry` makes the right type, which also names the registry's host.
      wrong: Keep the image, and compare the two Secrets. Which one is in a format that the kubelet can use for a registry?

misconceptions:
  always-follows-the-tag:
    belief: "With imagePullPolicy: Always, running Pods pick up a newly pushed image."
    truth: The kubelet asks the registry only when it starts a container.
  restart-pulls-again:
    belief: Restarting a Deployment downloads its image again.
    truth: With IfNotPresent, a node uses the image that it already has under that tag.
  rm-removes-from-the-image:
    belief: Deleting a file in a Dockerfile removes it from the image.
    truth: A later layer only hides the file. The layer that added it is still shipped.
  login-reaches-the-cluster:
    belief: After docker login, the cluster can pull my private images.
    truth: The kubelet pulls, and needs credentials of its own, such as a pull secret.
