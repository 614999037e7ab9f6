edits:
  deploy/report.yaml: |
    +              resources:
    +                requests: { cpu: 50m }
    +                limits: { memory: 128Mi }
