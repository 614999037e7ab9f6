steps:
  page, user, version: The ferry's timetable needs an image. Rewrite the `Dockerfile` to serve `index.html` on port 8080 without root, from a numbered release such as `nginxinc/nginx-unprivileged:1.28`, and press **Apply** to build and push it.
  contents: Anyone who pulls the image can read all its layers, and this directory holds more than the timetable. Ship only `index.html`.
checks:
  page: { title: A Pod from the image serves the timetable on port 8080 }
  user:
    title: It runs as an ordinary user
    proves: The image decides which user a container starts as.
  version: { title: The base image has a numbered version }
  contents:
    title: The developers' other files are not in the image
    proves: Whoever can pull an image can read everything that was copied into it.
messages:
  page:
    expected: the timetable on port 8080
    happened: A Pod from the image served no timetable on port 8080.
    next: List `/usr/share/nginx/html` in the image, and look at ExposedPorts in `docker inspect`.
  user:
    expected: a user ID other than 0
    happened: "`id -u` in the container printed {found}, not an ordinary user's ID."
    next: Run `docker run --rm registry.workbook.example/ferry:1.0 id`.
  version:
    expected: a version number or a digest in every FROM line
    happened: A base image has neither a version number nor a digest.
    next: Read the tag in the FROM line. Would it mean the same release next month?
  contents:
    expected: no layer of the image contains notes.txt
    observed: the password can be read from the image
    happened: The database password can be read from the image.
    next: Which instruction in `docker history registry.workbook.example/ferry:1.0` added `notes.txt`?
  contents/other:
    expected: no other file from this directory in any layer
    observed: the Dockerfile is in the image
    happened: The image contains your `Dockerfile` too.
    next: Compare the source in your COPY line with `ls -a`.
hints:
  - Both lines of the Dockerfile have to change. The task names a base that already has the right user and port.
  - "`COPY` takes a source and a destination, and `.` as the source means everything in the directory."
  - Write `FROM nginxinc/nginx-unprivileged:1.28` and `COPY index.html /usr/share/nginx/html/`.
