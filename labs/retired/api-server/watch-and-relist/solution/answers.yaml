steps: [ list, watch, cut, changes, forgotten, expired, relist, compare ]
old-version: expired
while-known: replayed
relisted: 2
deleted: compare
