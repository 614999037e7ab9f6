crash: 1
deleted: 1
scaled: 1
node-noticed: 50
node-replaced: 350
hang: never
