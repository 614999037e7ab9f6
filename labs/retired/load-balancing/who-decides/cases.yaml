right:
  backwards:
    says: the marks from the top
    answers: { anew/connection: ["7", "4"], anew/client: ["7", "4", "3"], anew/neighbour: ["7", "4", "3", "2"] }
  twice-marked:
    says: a mark made twice
    answers:
      anew:
        request: ["7", "7"]
        url: ["7", "7"]
        connection: ["4", "7", "4"]
        client: ["3", "4", "7", "3"]
        neighbour: ["2", "3", "4", "7", "2"]
  rows-turned:
    says: the rows from the last to the first
    answers:
      anew:
        { neighbour: ["2", "3", "4", "7"], client: ["3", "4", "7"], connection: ["4", "7"], url: ["7"], request: ["7"] }

wrong:
  per-request:
    says: layer 4 balances requests
    answers: { anew/request: ["4", "7"] }
    fails: same-connection
    message: same-connection/per-request
  url-by-four:
    says: layer 4 reads the URL
    answers: { anew/url: ["4", "7"] }
    fails: same-connection
    message: same-connection/per-request
  url-by-three:
    says: layer 3 reads the URL
    answers: { anew/url: ["3", "7"] }
    fails: same-connection
    message: same-connection/urls
  nobody: { says: nobody sees another request, answers: { anew/request: [] }, fails: same-connection }
  ports-by-three:
    says: layer 3 reads ports
    answers: { anew/connection: ["3", "4", "7"] }
    fails: new-connection
    message: new-connection/ports
  seven-only:
    says: only layer 7 sees connections
    answers: { anew/connection: ["7"] }
    fails: new-connection
  far-frames:
    says: frames come from the client
    answers: { anew/client: ["2", "3", "4", "7"] }
    fails: others
    message: others/far
  not-two: { says: layer 2 never decides, answers: { anew/neighbour: ["3", "4", "7"] }, fails: others }

standard: []

harmless:
  spaces:
    says: spaces around the marks
    answers:
      anew:
        request: [" 7 "]
        url: [" 7 "]
        connection: [" 4 ", " 7 "]
        client: [" 3 ", " 4 ", " 7 "]
        neighbour: [" 2 ", " 3 ", " 4 ", " 7 "]
  numbers:
    says: the marks as numbers
    answers:
      anew: { request: [7], url: [7], connection: [4, 7], client: [3, 4, 7], neighbour: [2, 3, 4, 7] }
  rotated:
    says: the marks in another order
    answers: { anew/connection: ["7", "4"], anew/client: ["4", "7", "3"], anew/neighbour: ["3", "4", "7", "2"] }
  last-twice:
    says: the last mark made twice
    answers:
      anew:
        request: ["7", "7"]
        url: ["7", "7"]
        connection: ["4", "7", "7"]
        client: ["3", "4", "7", "7"]
        neighbour: ["2", "3", "4", "7", "7"]
  first-row-last:
    says: the first row last
    answers:
      anew:
        { url: ["7"], connection: ["4", "7"], client: ["3", "4", "7"], neighbour: ["2", "3", "4", "7"], request: ["7"] }
  last-row-first:
    says: the last row first
    answers:
      anew:
        { neighbour: ["2", "3", "4", "7"], request: ["7"], url: ["7"], connection: ["4", "7"], client: ["3", "4", "7"] }
  second-row-last:
    says: the second row last
    answers:
      anew:
        { request: ["7"], connection: ["4", "7"], client: ["3", "4", "7"], neighbour: ["2", "3", "4", "7"], url: ["7"] }
  copied: { says: the marks copied }
evidence:
  anew: { recording: test/parity/data/keys/lab-linux.txt }
