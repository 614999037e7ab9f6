# Tells the grader what this directory answers.
lab: crds/quiz
