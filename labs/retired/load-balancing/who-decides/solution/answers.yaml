anew: { request: [ "7" ], url: [ "7" ], connection: [ "4", "7" ], client: [ "3", "4", "7" ], neighbour: [ "2", "3", "4", "7" ] }
