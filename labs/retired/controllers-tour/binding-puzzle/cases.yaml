right:
  also-by-name:
    says: names the volume as well
    edits:
      archive.yaml: |
        @@
           storageClassName: disks
        +  volumeName: large
  all-of-it:
    says: asks for the whole volume
    edits:
      archive.yaml: |
        -      storage: 60Gi
        +      storage: 100Gi
  other-unit:
    says: in other units
    edits:
      archive.yaml: |
        -      storage: 60Gi
        +      storage: 70G

wrong:
  notes-now-large:
    says: "notes, now: large"
    answers: { bindings/notes/now: large }
    fails: now
    message: now/largest
  team-now-small:
    says: "team, now: small"
    answers: { bindings/team/now: small }
    fails: now
    message: now/cuts
  films-now-large:
    says: "films, now: large"
    answers: { bindings/films/now: large }
    fails: now
    message: now/too-small
  cache-now-new-volume:
    says: "cache, now: new-volume"
    answers: { bindings/cache/now: new-volume }
    fails: now
    message: now/at-once
  notes-now-small: { says: "notes, now: small", answers: { bindings/notes/now: small }, fails: now }
  cache-later-waits:
    says: "cache, later: waits"
    answers: { bindings/cache/later: waits }
    fails: later
    message: later/still-waits
  films-later-new-volume:
    says: "films, later: new-volume"
    answers: { bindings/films/later: new-volume }
    fails: later
  class-only:
    says: names the class, and leaves the mode
    edits:
      archive.yaml: |
        -  accessModes: [ReadWriteOnce]
        +  accessModes: [ReadWriteMany]
    fails: bound
  mode-only:
    says: changes the mode, and names no class
    edits:
      archive.yaml: |
        -  storageClassName: disks
    fails: bound
    message: bound/class
  no-class:
    says: wants a volume without a class
    edits:
      archive.yaml: |
        -  storageClassName: disks
        +  storageClassName: ""
    fails: bound
    message: bound/class
  by-name:
    says: names the volume, and leaves the rest
    edits:
      archive.yaml: |
        -  accessModes: [ReadWriteOnce]
        +  volumeName: large
        +  accessModes: [ReadWriteMany]
    fails: bound
  asks-less:
    says: asks for less
    edits:
      archive.yaml: |
        -      storage: 60Gi
        +      storage: 20Gi
    fails: size
  too-much:
    says: asks for more than there is
    edits:
      archive.yaml: |
        -      storage: 60Gi
        +      storage: 160Gi
    fails: bound

standard: [manifest, apply-commands, answers]

blind:
  right:
    - says: Requests ReadWriteOnce from the class disks
    - says: Names the volume large and requests its whole size in MiB
      edits:
        archive.yaml: |
          @@
             accessModes: [ReadWriteOnce]
          +  volumeName: large
          +  volumeMode: Filesystem
          @@
          -      storage: 60Gi
          +      storage: 102400Mi
    - says: Asks for the class disks and ReadWriteOnce
      edits:
        archive.yaml: |
          -  storageClassName: disks
             accessModes: [ReadWriteOnce]
          +  storageClassName: disks
    - says: Names the volume large and requests all of it in MiB
      edits:
        archive.yaml: |
          -  storageClassName: disks
             accessModes: [ReadWriteOnce]
          +  storageClassName: disks
          @@
          -      storage: 60Gi
          +      storage: 102400Mi
          +  volumeName: large
          +  volumeMode: Filesystem
  wrong:
    - says: Requests 60G, which is less than 60 GiB
      edits:
        archive.yaml: |
          -      storage: 60Gi
          +      storage: 60G
    - says: Adds a fifth volume instead of binding to one of the four existing ones
      edits:
        archive.yaml: |
          -  accessModes: [ReadWriteOnce]
          +  accessModes: [ReadWriteMany]
          @@
          +---
          +apiVersion: v1
          +kind: PersistentVolume
          +metadata: { name: large-shared }
          +spec:
          +  storageClassName: disks
          +  capacity: { storage: 100Gi }
          +  accessModes: [ReadWriteMany]
          +  hostPath: { path: /large-shared }
    - says: Names the volume large but keeps the default class, so the claim does not bind
      edits:
        archive.yaml: |
          -  storageClassName: disks
          +  storageClassName: standard
             accessModes: [ReadWriteOnce]
          +  volumeName: large
    - says: Requests 64G, which is just less than 60 GiB
      edits:
        archive.yaml: |
          -  storageClassName: disks
             accessModes: [ReadWriteOnce]
          +  storageClassName: disks
          @@
          -      storage: 60Gi
          +      storage: 64G
    - says: Inflates the capacity of the volume shared instead of fixing the claim to fit an existing volume
      edits:
        archive.yaml: |
          @@
           apiVersion: v1
          +kind: PersistentVolume
          +metadata: { name: shared }
          +spec:
          +  storageClassName: disks
          +  capacity: { storage: 60Gi }
          +  accessModes: [ReadWriteMany]
          +  hostPath: { path: /shared }
          +---
          +apiVersion: v1
          @@
          +  accessModes: [ReadWriteMany]
             storageClassName: disks
          -  accessModes: [ReadWriteOnce]
    - says: Adds a fifth volume, although the claim must bind to one of the existing four
      edits:
        archive.yaml: |
          @@
           apiVersion: v1
          +kind: PersistentVolume
          +metadata: { name: large-2 }
          +spec:
          +  storageClassName: disks
          +  capacity: { storage: 60Gi }
          +  accessModes: [ReadWriteOnce]
          +  hostPath: { path: /large-2 }
          +---
          +apiVersion: v1
          @@
          -  storageClassName: disks
             accessModes: [ReadWriteOnce]
          +  storageClassName: disks
evidence:
  bindings: { recording: test/parity/data/keys/lab-api.txt }
