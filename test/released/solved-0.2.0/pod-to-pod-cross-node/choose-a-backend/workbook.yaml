# Tells the grader what this directory answers.
lab: pod-to-pod-cross-node/choose-a-backend
version: 1
