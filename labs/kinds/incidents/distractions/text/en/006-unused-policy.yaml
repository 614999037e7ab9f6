change: The NetworkPolicy `quarantine` was added. It isolates Pods with a label that none of the Pods has.
