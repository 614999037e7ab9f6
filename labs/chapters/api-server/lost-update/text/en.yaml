terms:
  - { term: optimistic concurrency, chinese: 乐观并发 }
  - { term: resourceVersion, chinese: 资源版本 }
  - { term: conflict, chinese: 冲突 }
steps:
  unversioned: Two scripts update one ConfigMap. A colleague removed `resourceVersion` from their updates, because “it only gave errors”.
  nothing-lost, left, right: "`left.ts` and `right.ts` each add five entries to the ConfigMap `board`, but some vanish when both run at once. Fix the scripts so that all ten arrive, and press **Apply**."
predictions:
  unversioned:
    ask: Another client changed the ConfigMap after you read it. You PUT your copy without a resourceVersion. What happens?
    options:
      refused: Your write is rejected with 409
      overwrites: Your write overwrites the other change
      merges: The two changes are merged
checks:
  unversioned:
    title: You predicted the result of a PUT without a version
    proves: Without a version, the API server cannot tell that your copy is stale.
  nothing-lost:
    title: No entry is lost
    proves: Retrying after a conflict and patching only your own field both preserve other clients' changes.
  own-hand:
    title: Each script works alone, and writes only its own five entries
    proves: Neither script relies on the other one to do its work.
  left:
    title: left.ts finishes within 15 seconds, without an error
    proves: The script copes with a concurrent writer.
  right:
    title: right.ts finishes within 15 seconds, without an error
    proves: The script copes with a concurrent writer.
  title-kept:
    title: The title entry is preserved
    proves: Your scripts leave existing data alone.
messages:
  unversioned/refused:
    expected: "{expected}"
    observed: you predicted 409
    next: A conflict needs a version to compare. Without one, the API server replaces whatever is stored.
  unversioned/merges:
    expected: "{expected}"
    observed: you predicted a merge
    next: PUT replaces the whole object. Only a PATCH merges your fields with the stored ones.
  nothing-lost:
    expected: "{wanted} entries"
    observed: "{count}; for example, {missing} is missing"
    happened: The board has {count} of {wanted} entries, and lacks `{missing}`.
    next: Both scripts read the same board. What does the later write contain, and what does it replace?
  nothing-lost/given-up:
    expected: "{wanted} entries"
    observed: "{count}; for example, {missing} is missing"
    happened: The board has {count} of {wanted} entries, and lacks `{missing}`.
    next: Server-side apply removes fields that the same field manager applied earlier and now omits. Apply all of the script's entries each time, or use a merge patch.
  own-hand:
    expected: only the entries of {name} when {name}.ts runs alone
    observed: "{forged} was also written"
    happened: "`{name}.ts` wrote `{forged}`, which is not its own entry."
    next: Each script must write only its own five keys. Remove the code that writes any other entry.
  left:
    expected: left.ts ends with exit code 0
    observed: "{exitCode}"
    happened: "`left.ts` did not finish successfully within 15 s."
    next: Run `node left.ts`. If it works alone, consider which error it can get when the other script writes first.
  right:
    expected: right.ts ends with exit code 0
    observed: "{exitCode}"
    happened: "`right.ts` did not finish successfully within 15 s."
    next: Run `node right.ts`. If it works alone, consider which error it can get when the other script writes first.
  title-kept:
    expected: data.title is still guests
    observed: it was changed or removed
    happened: "The board lost its entry `title: guests`."
    next: Which of your writes changes that key, or replaces the object without it?
phrases:
  still-running: still running
story:
  left: node left.ts
  right: node right.ts
  CommandEnded: "{line}: exit code {exitCode}"
hints:
  - An update replaces the whole object with your copy. How could the API server tell that the copy is out of date, or how could you send less?
  - Either keep `metadata.resourceVersion` and retry from a fresh read after error code 409, or send a patch with only the new entry.
  - 'In both files, replace the body of `sign` with `api.patch(path, { data: { [key]: "signed" } }, "merge");`.'
