title: Inspect and renew one certificate
task: |
  On the node that you reach with `ssh control-plane`, find the client certificate that the API server presents when it connects to `<<certificate.use>>`. Write the files on this host.

  1. Write the day on which it expires to `/opt/answers/expiry.txt`, as `YYYY-MM-DD` in UTC.
  2. Write the common name of its issuer to `/opt/answers/issuer.txt`.
  3. Then renew it with kubeadm. Renew no other certificate. You need not restart anything.
checks:
  expiry: expiry.txt has the old expiry date
  issuer: issuer.txt names the issuer
  renewed: <<certificate.name>>.crt is renewed
  others: The other certificates are unchanged
explanation: |
  The API server's manifest names each certificate's file. `kubeadm certs check-expiration` lists the dates, and `openssl x509` also shows the issuer. etcd has its own CA. On a real cluster, renew on every control plane node, and restart the component.
