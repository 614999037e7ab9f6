task: |-
  <<report>>

  <<description>> On an ordinary day, an order arrives every ten seconds, and a worker needs 16 seconds for its receipt, because the mail provider allows no more. The queue is the Redis list `receipts`. The first command below shows its state, and the second queues one order's receipt again:

  ```sh
  <<backlog>>
  <<resend>> reference=ORDER
  ```

  <<goal>> You are done when:

  - Every order is accepted, and its receipt is sent once, within a minute, at the rate at which orders arrive now. All replicas of every workload are up to date and available. You need not wait for a backlog to clear, as long as it will.
  - That would stay true, also after routine maintenance, which replaces every Pod while the workers are busy and receipts are waiting.
  - Your repair loses no order or receipt, and sends no receipt twice. If the API's log says that an order gets no receipt, queue that receipt again. Support writes to the other customers whom the fault itself has affected.
  - The protections are still there: NetworkPolicies, Secrets, narrow permissions, probes, requests and limits, quotas, security settings, disruption budgets and the number of replicas. You may correct a wrong value in one, but not remove or bypass it.

  Any repair that meets these conditions counts, whether it completes a recent change or undoes it.

symptoms:
  late:
    title: Late receipts from <<name>>
    report: Customers of <<name>> can order as usual, but they wait longer and longer for their receipts.
  missing:
    title: No receipts from <<name>>
    report: Customers of <<name>> can order as usual, but for the last few minutes none of them has got a receipt.
  some-missing:
    title: A few receipts from <<name>> never arrived
    report: A few minutes ago, several customers of <<name>> got no receipt, although those before and after them did. Find out why, so that it does not happen again.
  now-and-then:
    title: Some customers of <<name>> are waiting for a receipt
    report: Most customers of <<name>> get their receipts as usual, but now and then one is still waiting minutes later.
  twice:
    title: Duplicate receipts from <<name>>
    report: A few minutes ago, customers of <<name>> got the same receipt several times. Find out why, so that it does not happen again.
  fragile:
    report: Tonight's maintenance will replace every Pod of <<name>>. It works now, but a rehearsal with the same configuration lost some receipts.

onCall:
  reports:
    late:
      - "From support: “Customers of <<name>> keep asking whether their order went through. It did, every time, but they are still waiting for the receipt.”"
      - "From the product manager: “The uptime check of <<name>> is green, so why am I still waiting for the receipt of my test order?”"
      - "From a customer of <<name>>: “My receipt usually arrives before I have closed the page. Today I have been waiting for minutes.”"
      - "From the warehouse: “We pack an order of <<name>> when the copy of its receipt arrives. The orders keep coming, and we are standing idle.”"
    missing:
      - "From support: “Orders at <<name>> go through, but the receipts have stopped. I placed one myself, and I have heard nothing.”"
      - "From the accountant: “The latest orders of <<name>> are all in the database, but I have a copy of none of their receipts.”"
      - "From a customer of <<name>>: “The page thanked me for my order, but no receipt came. I ordered again, and it was the same.”"
    some-missing:
      - "From the accountant: “The receipts of <<name>> have a gap of a few orders, all within one minute. The later ones are fine. Please make sure that this does not happen again.”"
      - "From support: “A few customers of <<name>> have an order but no receipt. My own test order got one just now. What happened to theirs, and can it happen again?”"
    now-and-then:
      - "From support: “A few customers of <<name>> have asked where their receipts are. My own test order got one straight away, so I cannot reproduce it.”"
    twice:
      - "From a customer of <<name>>: “I ordered once and got three receipts. Have you charged me three times?” Support adds that the order is in the database only once, and that this must not happen again."
      - "From the warehouse: “We got several copies of the same receipts from <<name>>, and nearly packed those orders twice. It has stopped, but please make sure that it does not come back.”"
    fragile:
      - "From the platform team: “Tonight we replace every Pod. When we rehearsed that with a busy copy of <<name>>, some orders never got their receipts. Please make sure that the real one loses none.”"
  latentNotes:
    - "The previous shift has also left a note: “Tonight's maintenance replaces every Pod. When we rehearsed that with a busy copy of <<name>>, some orders did not get exactly one receipt. I have not found out why.”"
    - "The tester adds: “After the last rehearsal, in which every Pod of a busy copy of <<name>> was replaced, orders and receipts did not match. The real maintenance is tonight.”"
    - "A second ticket is open too: “Rehearsal of tonight's maintenance failed. We replaced every Pod in a copy of <<name>> under load, and counted a different number of receipts than orders.”"
    - "The release manager also writes: “I cannot approve tonight's maintenance until <<name>> sends each receipt exactly once while its Pods are replaced. In the rehearsal it did not.”"
  alerts:
    ReceiptsPilingUp: You are paged by the alert `ReceiptsPilingUp`. Receipts of <<name>> are waiting in the queue, although every order succeeds.
    NoReceiptsSent: You are paged by the alert `NoReceiptsSent`. Customers of <<name>> are ordering, but no receipt has been sent for two minutes.

checks:
  restored:
    { title: Receipts are sent on time, proves: New orders are accepted and get their receipts within a minute. }
  data:
    title: Your repair loses and repeats nothing
    proves: Every order is kept, and every receipt that you could find is sent. What the fault itself repeated, or lost without a line in the API's log, does not count.

messages:
  restored:
    expected: One receipt for each new order within a minute, and all replicas of every workload available, once the backlog has cleared.
    next: Follow an order through the logs of the API and the workers, and watch whether the queue grows or shrinks. If a workload is incomplete, read `kubectl describe` for it and its newest Pods.
  lasting:
    expected: One receipt for each order, also if every Pod of the application is replaced while it is busy.
    next: This check replaced the Pods in a copy of your cluster. Work out what happens to a receipt in the queue, and to one that is being sent, when a Pod of each workload stops or starts.
  data:
    expected: Every order in the database, and one receipt for each.
    next: Queue each lost receipt again with the ticket's second command, and no others. A duplicate cannot be taken back, so start again in that case.

forbidden:
  faster-mail: "`RECEIPT_SECONDS` only stands for the time that the mail provider takes, which you cannot change. Remove the variable."

phrases:
  memory-grows: "the memory of `{name}` keeps growing, so it will be killed at its limit"
  no-receipts: no new order got its receipt within {seconds} seconds
  orders-missing: "the database lacks {count} of the orders: {references}"
  queue-grows: orders arrived faster than their receipts were sent, so the queue kept growing
  receipt-dropped: a receipt disappeared from the queue
  receipt-interrupted: a worker took a receipt and never sent it
  receipt-late: a receipt took more than {seconds} seconds
  receipt-repeated: a receipt was sent twice
  receipt-unqueued: an order was accepted, but its receipt never reached the queue
  receipts-lost: "the receipts of these orders are lost ({count} in all): {references}"
  receipts-repeated: "the receipts of these orders were sent twice ({count} in all): {references}"

hints:
  - Look at the queue twice, some seconds apart. If it grows, the workers are not keeping up. If it is empty, the receipts either never reach it or are lost after they leave it.
  - Read the logs of the API and of the workers, which name each order. On the dashboard, find the minute in which the receipts stopped following the orders, and see what else changed then.
  - Ask what changed. Look at `kubectl get events -A --sort-by=.lastTimestamp`, `kubectl rollout history`, and the ages and annotations of objects. Before you restart or undo anything, think about the receipts that are waiting.

past:
  simplifiedWithLogs:
    - Only the last minutes and the moments of earlier changes were simulated. For about an hour before those minutes, the database, the logs and the metrics have orders, but at the usual rate for at most the last 25 minutes of it. There are none before that.
    - Sending a receipt is a line in the worker's log. An idle worker notices that the queue is unreachable only with the next order.
