right:
  by-number:
    edits:
      bakery.yaml: |
        -            pkill -HUP nginx
        +            kill -HUP 7

wrong:
  hits-pause:
    move: half-repair
    edits:
      bakery.yaml: |
        -            pkill -HUP nginx
        +            kill -HUP 1
    fails: menu
  keeps-the-wall:
    edits:
      bakery.yaml: |
        -  shareProcessNamespace: true
        +  shareProcessNamespace: false
    fails: sees
  terminates:
    move: harmful
    edits:
      bakery.yaml: |
        -            pkill -HUP nginx
        +            pkill nginx
    fails: menu
    message: menu/killed
  terminates-pause:
    edits:
      bakery.yaml: |
        -            pkill -HUP nginx
        +            kill 1
    fails: menu
    message: menu/killed
  signals-every-process:
    edits:
      bakery.yaml: |
        -            pkill -HUP nginx
        +            pkill -HUP .
    fails: menu
    message: menu/baker
