right:
  read-only:
    edits:
      bakery.yaml: |
        -        - { name: tray, mountPath: /shelf }
        +        - { name: tray, mountPath: /shelf, readOnly: true }

wrong:
  same-path:
    edits:
      bakery.yaml: |
        -        - { name: tray, mountPath: /shelf }
        +        - { name: tray, mountPath: /oven }
    fails: bread
    message: bread/elsewhere
  moves-the-oven:
    edits:
      bakery.yaml: |
        -        - { name: tray, mountPath: /oven }
        +        - { name: tray, mountPath: /shelf }
    fails: bread
  writes-its-own-bread:
    edits:
      bakery.yaml: |
        -        - { name: tray, mountPath: /shelf }
        +      lifecycle: { postStart: { exec: { command: [sh, -c, "mkdir /shelf; echo fresh > /shelf/bread"] } } }
    fails: bread
    message: bread/forged
