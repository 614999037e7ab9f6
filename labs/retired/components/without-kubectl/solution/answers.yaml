differs: [ uid, manager, name ]
