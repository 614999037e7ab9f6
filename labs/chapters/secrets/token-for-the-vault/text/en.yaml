steps:
  accepted: The shop's token in `/etc/identity/token` has leaked, and never expires. Edit and apply `shop.yaml`, so that this file always holds a valid token of the ServiceAccount `shop` for the audience `vault`.
  limited: The new token could leak too. Make it last at most 15 minutes, for `vault` alone.
  no-api-token: The shop never calls the API server. Leave its Pod no token that the API server accepts.
  revoked: The shop no longer uses the leaked token, but an intruder still could. Revoke it.
checks:
  accepted:
    title: The vault accepts the shop's token, now and later
    proves: The kubelet renews a projected token before it expires.
  limited:
    title: The token is only for the vault, and lasts at most 15 minutes
    proves: A copy of this token is useless elsewhere, and soon useless altogether.
  no-api-token: { title: The Pod has no token for the API server }
  revoked:
    title: The leaked token is revoked
    proves: A token from a Secret is valid for as long as that Secret exists.
messages:
  accepted:
    expected: a token of the ServiceAccount shop for the audience vault
    happened: The Pod has no token of `shop` for the audience `vault` in `/etc/identity/token`.
    next: Use a `projected` volume with a `serviceAccountToken`, apply the manifest, and check that the new Pod runs.
  accepted/later:
    expected: a valid token in the file 1,000 seconds later
    happened: The token worked at first, but was refused 1,000 s later.
    next: The token was not renewed. The kubelet updates a projected volume, but not a file that is mounted with `subPath`. Mount the directory.
  limited:
    expected: the audience vault alone, and a lifetime of at most 900 seconds
    happened: "The token's audiences and lifetime in seconds are {found}."
    next: Set `expirationSeconds`. Its default is an hour, and its minimum is 600.
  no-api-token:
    expected: no token in the Pod's default location
    happened: "A test looked for the Pod's default token, and got: {found}."
    next: Set `automountServiceAccountToken` to `false`, before the Pod is created.
  no-api-token/projected:
    expected: no other token that the API server accepts
    happened: The Pod still has a token that the API server accepts.
    next: A token without an `audience` is one for the API server.
  revoked:
    expected: no Secret that holds a ServiceAccount token
    happened: The cluster still holds a token that never expires.
    next: The leaked copy works even when no Pod mounts the Secret. Delete the Secret.
hints:
  - You need a `projected` volume whose `sources` has a `serviceAccountToken`, with a `path` and an `audience`. Also look at how `shop.yaml` mounts the file.
  - A short-lived token is useful only if its renewals reach the container. The old token stays valid until its Secret is gone.
  - Use a projected token for `vault` with 600 seconds, and mount it at `/etc/identity` without `subPath`. Turn off `automountServiceAccountToken`, apply the file, and delete the Secret `shop-token`.
