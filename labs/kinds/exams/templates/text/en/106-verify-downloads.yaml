title: Verify downloaded binaries
task: |
  `/opt/download` has stand-ins for four Kubernetes binaries, as they came from a mirror. `/opt/publisher` has the checksums from the publisher.

  1. Write the names of the binaries that are not genuine to `/opt/answers/rejected.txt`, one on each line.
  2. Delete those binaries.

  Keep the genuine ones where they are.
checks:
  found: rejected.txt names the binaries that are not genuine
  removed: They are deleted
  kept: The genuine binaries are kept
explanation: |
  Whoever can change a file on a mirror can also change the checksums beside it, so compare with the publisher's. A checksum must match under the file's own name.
