title: "Kustomize: one base, several environments"

quiz:
  base-changes:
    stem: In the base, you raise `web` to five replicas and to `nginx:1.28`. Which changes reach this overlay?
    options:
      image: Only the image
      neither: Neither
      both: The image and the count
    explanations:
      image: Kustomize reads the base again for every build, and then the overlay sets its own replica count.
      neither: An overlay holds no copy of the base, so every field that it does not set follows the base.
      both: The overlay's changes are made last, so its count replaces whatever number the base has.
  print-an-overlay:
    stem: A reviewer asks what exactly the cluster would receive for the environment `{overlay}`. Show it in full, without creating anything.
    explanations:
      right: Kustomize builds the manifests on your machine, so you can check every value before the cluster gets it.
      wrong: The files hold only the base and the differences. Have kubectl combine them for this overlay, and leave the cluster unchanged.
  address-in-staging:
    stem: Which `HOST` does the application get in `test`?
    options:
      rewritten: "`db.test`"
      short: "`db`"
      kept: "`db.live`"
    explanations:
      rewritten: "`namespace` moves the objects, but Kustomize does not look for addresses inside their settings."
      short: That short name would suit both environments, but you have to write it in the base yourself.
      kept: To Kustomize, the address is only text, so the tests would write to the live database.
  one-key:
    stem: Which settings does the patched ConfigMap have?
    options:
      only: "`LOG: debug`, and no `LANG` at all"
      merged: "`LOG: debug` and `LANG: en`"
      base: "`LOG: warn` and `LANG: en`"
    explanations:
      only: A patch does not replace a map, so the keys that it leaves out keep their values.
      merged: Kustomize merges a map key by key, so a patch needs only the settings that differ.
      base: A patch can do more than add keys. Where both have a key, the patch's value wins.
  one-argument:
    stem: Which arguments does the patched container get?
    options:
      replaced: "`--debug`"
      appended: "`--cache --tls --debug`"
      first: "`--debug --tls`"
    explanations:
      replaced: Kustomize replaces a plain list as a whole, so the patch has to repeat the arguments that should stay.
      appended: Containers are merged by name, but arguments have no names, and their list is replaced.
      first: Kustomize does not match entries by their position. The patch's list replaces the whole list.
  apply-an-overlay:
    stem: Testers are waiting for `web` with nginx 1.28, but the namespace `{overlay}` is empty. Give them what this file describes, and nothing else.
    explanations:
      right: kubectl built the overlay and sent the result. The API server receives ordinary objects, and never sees a kustomization.
      wrong: A kustomization is not an object for the API server. kubectl has to build the overlay's directory, and send the result.
  second-container:
    stem: This patch should only limit the memory of the base's container, but the result is rejected. Fix the patch.
    explanations:
      right: Kustomize matches containers by name. With a name that the base lacks, the patch added a second container, without an image.
      wrong: The Pod should still have just one container. How does Kustomize know which container a patch means?
      more: The patch should set the memory limit, and leave everything else as the base has it.

misconceptions:
  overlay-is-a-copy:
    belief: An overlay keeps the base as it was when you wrote the overlay.
    truth: Kustomize reads the base again for every build.
  namespace-rewrites-addresses:
    belief: An overlay's namespace also changes the addresses in its settings.
    truth: It moves the objects. An address in a setting still leads where it did.
  patch-replaces-object:
    belief: A patch must repeat every setting that should stay.
    truth: Maps are merged by key, so the other settings stay.
  patch-appends:
    belief: A patch adds its entries to the base's list.
    truth: It replaces a plain list, such as arguments or host names.
