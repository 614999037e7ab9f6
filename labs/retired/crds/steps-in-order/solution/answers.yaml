steps: [ write, apply, established, rights, controller, object ]
early: refused
again: created
