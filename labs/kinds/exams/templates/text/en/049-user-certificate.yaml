title: Issue a certificate to a new user
task: |
  A new colleague has sent the certificate request `/opt/users/<<user>>.csr`.

  1. Submit it as the CertificateSigningRequest `<<user>>`, for a client certificate for the API server that is valid for <<lifetime.days>> days. Do not delete it afterwards.
  2. Approve it, and save the issued certificate in PEM format as `/opt/answers/<<user>>.crt`.
  3. Grant the certificate's user the ClusterRole `view` in the namespace `<<namespace>>` only.
checks:
  requested: The request has the right signer and lifetime
  issued: <<user>>.crt is the issued certificate
  bound: The user can view only <<namespace>>
phrases:
  binding: no RoleBinding grants the ClusterRole `view` to the certificate's common name
explanation: |
  The user's name is the certificate's common name, not the name of the request object. Both `spec.request` and `status.certificate` hold PEM text encoded in base64.
