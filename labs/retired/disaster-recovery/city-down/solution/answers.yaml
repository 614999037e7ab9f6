runbook: [ fence, promote, switch ]
lost: 8 s
down: 4 min
