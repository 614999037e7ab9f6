title: Rotate the key that encrypts Secrets
task: |
  The key in `<<config>>` on `control-plane` has leaked. The API server reloads that file about once a minute.

  1. Encrypt new Secrets with a new key named `<<key>>`.
  2. Store all existing Secrets with the new key.
  3. Remove the leaked key from the file.

  Every Secret must stay readable through the API, with its value.
checks:
  new: A new Secret is stored with the new key
  rewritten: The existing Secrets are stored with the new key
  retired: The file no longer has the leaked key
  readable: The Secrets keep their values
explanation: |
  Put the new key first, wait until the API server uses it, write every Secret again, and only then remove the old key. With several API servers, all of them must be able to read the new key before any writes with it. The leaked key still opens old backups, so replace the Secrets' values too.
