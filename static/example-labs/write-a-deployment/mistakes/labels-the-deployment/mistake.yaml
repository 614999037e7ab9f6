fails: labels
