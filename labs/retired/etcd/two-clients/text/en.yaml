terms:
  - { term: optimistic concurrency, chinese: 乐观并发 }
  - { term: resourceVersion, chinese: 资源版本 }
  - { term: conflict, chinese: 冲突 }
predictions:
  unlocked:
    ask: Two copies of the original script start at the same moment. How many of the two additions end up in the total?
    options:
      both: Both, because the API server handles one write at a time
      one: One, because the second write overwrites the first
      none: Neither, because both writes are rejected
checks:
  unlocked:
    title: You predicted the original script's result
    proves: A write without a resourceVersion is not checked for conflicts, so the last writer wins.
  nothing-lost:
    title: Both additions are counted
    proves: A write with a stale resourceVersion is rejected, which lets the client read again and retry.
  no-storm:
    title: The script stops after one successful write, or after at most 50 retries
    proves: Each attempt starts from a fresh read, and the loop ends after a success.
  owner-kept:
    title: The ConfigMap keeps its owner entry, whatever the value
    proves: Your script changed only the total.
messages:
  nothing-lost/timeout:
    expected: the amount is added once
    observed: a write was stored but timed out, and the script added the amount again
    next: A timeout does not say whether the write was stored. Which errors does your script retry, and which one proves that nothing was?
  nothing-lost/unchecked:
    expected: every write is checked for conflicts
    observed: after repeated conflicts, the script overwrote another client's total
    next: Follow your script through its last attempt. What does that write carry?
  unlocked/both:
    expected: one
    observed: both
    next: Both copies read the same total before either writes. Their patches carry no resourceVersion, so the second overwrites the first.
  unlocked/none:
    expected: one
    observed: none
    next: A patch without a resourceVersion is applied to whatever is stored, so neither write is rejected.
  nothing-lost:
    expected: a total of {wanted}
    observed: "{total}"
    next: ConfigMap values are strings. Convert the total with `Number` before adding, and back with `String` before writing.
  nothing-lost/blind:
    expected: a total of {wanted}
    observed: "{total}, so one addition was lost"
    next: Both copies read the same total. Look at what your write sends. How could the API server tell that it is based on an old read?
  nothing-lost/twice:
    expected: a total of {wanted}
    observed: "{total}, so too much was added"
    next: Stop after one successful write, and do not try to correct the total afterward. Retry only when the API server returns 409.
  nothing-lost/broken:
    expected: a script that runs
    observed: "{said}"
    next: The script itself has an error. Run `node add.ts` and fix the line that the message names.
  nothing-lost/crashed:
    expected: both copies finish without an error
    observed: "{said}"
    next: Code 409 means that the other copy wrote first. What does your script do with that error?
  no-storm:
    expected: at most {most} writes
    observed: "{writes}"
    next: Leave the loop after a successful write, and limit the number of attempts.
  owner-kept:
    expected: "owner: ada in the ConfigMap"
    observed: its entry `owner` holds {owner}
    next: Run the script, then `kubectl get configmap account -o yaml`. An update replaces the whole object, so what did yours leave out?
  no-storm/unbounded:
    expected: at most {most} retries
    observed: when every write conflicted, the script kept retrying
    next: Count the attempts, and stop when the limit is reached.
  owner-kept/fixed:
    expected: the owner stays as it is, whatever its value
    observed: with another owner, the script wrote ada
    next: The script writes a fixed owner. Where could it get the current one?
story:
  saved: The account is given a starting balance.
  first: The first copy starts.
  second: The second copy starts.
  ObjectUpdated: The API server stores a write.
hints:
  - Both copies can read the same total. The API server can detect this only if the write says which version it was based on.
  - Use `api.update` with the object that you read, and repeat the read and the addition after error code 409.
  - Inside a `for` loop, call `api.get(path)` and set `account.data.total`. Then add `try { api.update(path, account); return; } catch (error) { if (error.code !== 409) throw error; }`.
simplified:
  - "`node` runs a subset of TypeScript, and `api` takes the place of a client library."
phrases:
  no-total: the ConfigMap has no total
