right:
  rows-reversed:
    says: the last row first
    answers:
      share: { loyal: { percent: "0" }, kept: { percent: "0" }, fresh: { percent: "40" } }
      cure: { reconnect: { helps: yes }, forget: { helps: no }, proxy: { helps: no } }
  columns-reversed: { says: the last column first }
  capitals-in-cells:
    says: capital letters in the cells
    answers: { cure/proxy/helps: NO, cure/forget/helps: NO, cure/reconnect/helps: YES }
  signs: { says: percent signs, answers: { share/fresh/percent: 40 % } }
  about: { says: a number near it, answers: { share/fresh/percent: "38" } }

wrong:
  share-kept-percent-40:
    says: "kept/percent: 40"
    answers: { share/kept/percent: "40" }
    fails: kept
    message: kept/per-request
  share-fresh-percent-0:
    says: "fresh/percent: 0"
    answers: { share/fresh/percent: "0" }
    fails: fresh
    message: fresh/remembered
  share-fresh-percent-50: { says: "fresh/percent: 50", answers: { share/fresh/percent: "50" }, fails: fresh }
  share-fresh-percent-100: { says: "fresh/percent: 100", answers: { share/fresh/percent: "100" }, fails: fresh }
  share-loyal-percent-40:
    says: "loyal/percent: 40"
    answers: { share/loyal/percent: "40" }
    fails: fresh
    message: fresh/not-loyal
  share-kept-percent-100: { says: "kept/percent: 100", answers: { share/kept/percent: "100" }, fails: kept }
  cure-proxy-helps-yes:
    says: "proxy/helps: yes"
    answers: { cure/proxy/helps: yes }
    fails: cure
    message: cure/proxy
  cure-forget-helps-yes: { says: "forget/helps: yes", answers: { cure/forget/helps: yes }, fails: cure }
  cure-reconnect-helps-no: { says: "reconnect/helps: no", answers: { cure/reconnect/helps: no }, fails: cure }
evidence:
  share: { recording: test/parity/data/keys/real-network.txt }
  cure: { recording: test/parity/data/keys/real-network.txt }
