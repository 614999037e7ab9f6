steps:
  unblocked, released: |-
    Bo's release 1.5 and Chidi's third replica never reached the cluster of the library, whose members have just paid their yearly fee. Find what is holding Flux up, and get both changes delivered.

    `git clone https://git.workbook.example/library.git && cd library`
checks:
  unblocked:
    title: Flux applies the latest commit
    proves: One refused object holds up a whole Kustomization.
  released: { title: Three replicas of version 1.5 run from Git }
  once: { title: No member is charged twice }
messages:
  released/erased:
    expected: Chidi's commits on `main`
    observed: a rewritten history
    happened: Your push erased Chidi's work from the history of `main`.
    next: Undo that push, or start over. Correct only what is refused, with a new commit.
  unblocked:
    expected: the Kustomization library is ready and not suspended
    happened: The Kustomization `library` is not applying commits.
    next: Run `flux get kustomizations`, and read its last three columns.
  released:
    expected: the page of version 1.5, which mentions films
    happened: "`web` does not serve the page of version 1.5."
    next: Only a part of Bo's commit is refused. Keep the rest of it.
  released/replicas:
    expected: 3 ready replicas
    happened: Version 1.5 runs, but not on three ready replicas.
    next: Keep Chidi's commit, and let Flux apply it.
  released/restored:
    expected: Flux can restore version 1.5 from Git
    happened: When a test deleted `web`, Flux did not bring version 1.5 back.
    next: Commit and push the change, and let Flux apply it.
  once:
    expected: the Job runs only once
    observed: a Job was created again, and charged every member
    happened: That makes a Job run again, which charges every member twice.
    next: Undo that command, or start over, and remember that Flux creates any Job that is in Git but not in the cluster.
  once/expires:
    expected: a Job that will not run again later
    observed: "`ttlSecondsAfterFinished` will delete it, and Flux will then create it again"
    happened: "`ttlSecondsAfterFinished` will delete the Job, and Flux will then run it again."
    next: Flux restores whatever Git contains. Does the finished Job still belong there?
facts:
  job: The API server refuses one object of the commit, so Flux applies none of it.
hints:
  - Run `flux get kustomizations`, and then `git log -p`. Which object is refused, and which commit changed it?
  - A Job's Pod template cannot be changed, and replacing the Job would run it again. It has finished its work, so it needs no new image.
  - Run `git rm deploy/fees.yaml`, or set the Job's image back to 1.4. Then commit and push.
