right:
  by-the-bits: { says: "0 to 127, as the bits say", answers: { classes/a/from: 0, classes/a/to: 127 } }
  to-127: { says: 1 to 127, answers: { classes/a/to: 127 } }
  from-0: { says: 0 to 126, answers: { classes/a/from: 0 } }

wrong:
  row-b: { says: class B is printed wrong, answers: { bad-row: b }, fails: bad-row, message: bad-row/b }
  row-e: { says: class E is printed wrong, answers: { bad-row: e }, fails: bad-row, message: bad-row/e }
  wrong-mask: { says: because of the mask, answers: { why: mask }, fails: why, message: why/mask }
  wrong-order: { says: because of the order, answers: { why: order }, fails: why, message: why/order }
  b-from-127:
    says: class B begins at 127
    answers: { classes/b/from: 127 }
    fails: ranges
    message: ranges/b-at-127
  a-to-128:
    says: class A ends at 128
    answers: { classes/a/to: 128 }
    fails: ranges
    message: ranges/a-to-128
  c-to-224: { says: class C ends at 224, answers: { classes/c/to: 224 }, fails: ranges }
  b-bits-01: { says: class B begins with 01, answers: { classes/b/bits: "01" }, fails: bits }
  d-bits-111: { says: class D begins with 111, answers: { classes/d/bits: "111" }, fails: bits }
  c-mask-16: { says: class C has /16, answers: { classes/c/mask: 16 }, fails: masks }
  zero-loopback: { says: 0 is loopback, answers: { loopback: 0 }, fails: loopback, message: loopback/zero }

harmless:
  as-text: { says: numbers as text, answers: { classes/a/from: "1", classes/a/to: "126", classes/a/mask: "8" } }

survivors:
  answer:classes/a/from/one-less: 0 belongs to class A by its bits
  answer:classes/a/to/one-more: 127 belongs to class A by its bits
evidence:
  bad-row: { arithmetic: "An octet is at most 255." }
  why: { arithmetic: "An octet is at most 255." }
  classes: { source: ["https://www.rfc-editor.org/rfc/rfc791", "https://www.rfc-editor.org/rfc/rfc1112"] }
  loopback: { source: "https://www.rfc-editor.org/rfc/rfc6890" }
