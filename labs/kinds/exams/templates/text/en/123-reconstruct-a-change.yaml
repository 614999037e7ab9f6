title: Reconstruct a change from the audit log
task: |
  Somebody has changed the image of the Deployment `<<app>>` in the namespace `<<namespace>>` with a ServiceAccount's token. The audit log is `<<log>>` on `control-plane`.

  1. Write the name of that ServiceAccount to `/opt/answers/account.txt`.
  2. Write the name of the Secret that was read with the same token to `/opt/answers/secret.txt`.
  3. The token was requested with `kubectl --as`. Write the name of the impersonated user to `/opt/answers/issuer.txt`.
checks:
  account: account.txt names the ServiceAccount
  secret: secret.txt names the Secret that was read
  issuer: issuer.txt names the user for whom the token was requested
explanation: |
  Refused attempts are recorded too, so look at `responseStatus.code`. A request with a token from `kubectl create token` has that token's `credential-id`, and the request that created the token has the same value as `issued-credential-id`.
