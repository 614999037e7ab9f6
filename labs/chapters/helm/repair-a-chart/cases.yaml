standard: [detours]
right:
  json:
    edits:
      chart/templates/deployment.yaml: |
        -          resources:
        -            {{- toYaml .Values.resources | nindent 12 }}
        +          resources: {{ toJson .Values.resources }}
  deeper-indentation:
    edits:
      chart/templates/deployment.yaml: |
        -            {{- toYaml .Values.resources | nindent 12 }}
        +            {{- .Values.resources | toYaml | nindent 14 }}
  selects-only-the-release:
    edits:
      chart/templates/service.yaml: |
        -    app: menu
  other-names:
    edits:
      chart/templates/deployment.yaml: |
        -  name: {{ .Release.Name }}
        +  name: {{ .Chart.Name }}-{{ .Release.Name }}
         spec:
      chart/templates/service.yaml: |
        -  name: {{ .Release.Name }}
        +  name: {{ .Release.Name }}-menu
         spec:
wrong:
  limit-by-release:
    edits:
      chart/templates/deployment.yaml: |
        -            {{- toYaml .Values.resources | nindent 12 }}
        +            limits: { memory: {{ if eq .Release.Name "lunch" }}64Mi{{ else }}128Mi{{ end }} }
    fails: limits
    message: other-values
  drops-the-resources:
    move: harmful
    edits:
      chart/templates/deployment.yaml: |
        -          resources:
        -            {{- toYaml .Values.resources | nindent 12 }}
    fails: limits
    message: limits/none
  fixed-limit:
    edits:
      chart/templates/deployment.yaml: |
        -            {{- toYaml .Values.resources | nindent 12 }}
        +            limits: { memory: 64Mi }
    fails: limits
  still-misspelled:
    edits:
      chart/templates/deployment.yaml: |
        -  replicas: {{ .Values.replicaCount }}
        +  replicas: {{ .Values.replicacount }}
    fails: replicas
  fixed-count:
    edits:
      chart/templates/deployment.yaml: |
        -  replicas: {{ .Values.replicaCount }}
        +  replicas: 2
    fails: replicas
  shared-selector:
    edits:
      chart/templates/service.yaml: |
        -    release: {{ .Release.Name }}
    fails: services
  fixed-release:
    edits:
      chart/templates/service.yaml: |
        -    release: {{ .Release.Name }}
        +    release: lunch
    fails: services
redundant:
  replicas: The check of the Services counts Pods too, but this one names the cause.
blind:
  right:
    - says: Uses with, default and quote
      from: start
      edits:
        chart/templates/deployment.yaml: |
          -  replicas: {{ .Values.replicacount }}
          +  replicas: {{ .Values.replicaCount | default 1 }}
          @@
          -          resources: {{ toYaml .Values.resources }}
          +          {{- with .Values.resources }}
          +          resources:
          +            {{- toYaml . | nindent 12 }}
          +          {{- end }}
        chart/templates/service.yaml: |2
               app: menu
          +    release: {{ .Release.Name | quote }}
             ports:
    - says: Writes the resources as JSON, and selects by release alone
      edits:
        chart/templates/deployment.yaml: |
          -          resources:
          -            {{- toYaml .Values.resources | nindent 12 }}
          +          resources: {{ .Values.resources | toJson }}
        chart/templates/service.yaml: |
          -    app: menu
          -    release: {{ .Release.Name }}
          +    release: {{ $.Release.Name }}
  wrong:
    - says: Hard-codes the replicas by the name of the release
      edits:
        chart/templates/deployment.yaml: |
          -  replicas: {{ .Values.replicaCount }}
          +  replicas: {{ if eq .Release.Name "dinner" }}2{{ else }}1{{ end }}
          @@
          -          resources:
          -            {{- toYaml .Values.resources | nindent 12 }}
          +          resources: {{ toYaml .Values.resources | nindent 12 }}
    - says: Hard-codes the larger limit
      edits:
        chart/templates/deployment.yaml: |
          -          resources:
          -            {{- toYaml .Values.resources | nindent 12 }}
          +          resources: { limits: { memory: 128Mi } }
    - says: Selects by the name of the chart
      edits:
        chart/templates/deployment.yaml: |
          -          resources:
          -            {{- toYaml .Values.resources | nindent 12 }}
          +          resources: {{ toYaml .Values.resources | nindent 12 }}
        chart/templates/service.yaml: |
          -    app: menu
          -    release: {{ .Release.Name }}
          +    app: {{ .Chart.Name }}
