meanwhile: 1
matching: 4
created: 3
deleted: 0
total: 5
orphan: released
