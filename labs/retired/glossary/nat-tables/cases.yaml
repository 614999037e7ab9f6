right:
  rows-reversed:
    says: the last row first
    answers:
      ports:
        desk-news: { shared: kept, own: kept }
        tablet-shop: { shared: another, own: kept }
        phone-news: { shared: another, own: kept }
        phone-shop: { shared: another, own: kept }
        desk-shop: { shared: kept, own: kept }
  columns-reversed:
    says: the last column first
    answers:
      ports:
        desk-shop: { own: kept, shared: kept }
        phone-shop: { own: kept, shared: another }
        phone-news: { own: kept, shared: another }
        tablet-shop: { own: kept, shared: another }
        desk-news: { own: kept, shared: kept }
  capitals-in-cells:
    says: capital letters in the cells
    answers:
      ports:
        desk-shop: { shared: KEPT, own: KEPT }
        phone-shop: { shared: ANOTHER, own: KEPT }
        phone-news: { shared: ANOTHER, own: KEPT }
        tablet-shop: { shared: ANOTHER, own: KEPT }
        desk-news: { shared: KEPT, own: KEPT }

wrong:
  ports-phone-shop-shared-kept:
    says: "phone-shop/shared: kept"
    answers: { ports/phone-shop/shared: kept }
    fails: shared
    message: shared/addresses-only
  ports-tablet-shop-shared-kept:
    says: "tablet-shop/shared: kept"
    answers: { ports/tablet-shop/shared: kept }
    fails: shared
    message: shared/addresses-only
  ports-desk-news-shared-another:
    says: "desk-news/shared: another"
    answers: { ports/desk-news/shared: another }
    fails: shared
    message: shared/other-server
  ports-phone-news-shared-kept:
    says: "phone-news/shared: kept"
    answers: { ports/phone-news/shared: kept }
    fails: shared
  ports-desk-shop-shared-another:
    says: "desk-shop/shared: another"
    answers: { ports/desk-shop/shared: another }
    fails: shared
  ports-phone-shop-own-another:
    says: "phone-shop/own: another"
    answers: { ports/phone-shop/own: another }
    fails: own
  three-callers:
    says: each machine is seen
    answers: { callers: 3 }
    fails: callers
    message: callers/three
  two-callers: { says: only two are seen, answers: { callers: 2 }, fails: callers }
evidence:
  ports: { recording: test/parity/data/keys/lab-linux.txt }
  callers: { recording: test/parity/data/keys/lab-linux.txt }
