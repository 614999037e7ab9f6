right:
  trap:
    says: a shell that passes the signal on and waits
    edits:
      app.yaml: |
        -          echo "starting"
        -          exec web-app
        +          web-app &
        +          pid=$!
        +          trap "kill $pid" TERM
        +          wait $pid
        +          wait $pid
  hook-finds-the-program:
    says: a preStop hook signals the program, which is the script's last line
    edits:
      app.yaml: |
        -          exec web-app
        +          web-app
        @@
        +      lifecycle:
        +        preStop:
        +          exec: { command: [sh, -c, "kill $(pidof web-app)"] }
