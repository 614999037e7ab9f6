title: Let a webhook decide about images
task: |
  A backend at `https://<<address>>/tags` refuses images that have the tag `latest` or none. `<<directory>>` on `control-plane` has an unfinished configuration for it.

  1. Make the API server ask that backend about new Pods, with the admission plugin `ImagePolicyWebhook`.
  2. Pods must be refused while the backend cannot be reached.

  Images that the backend accepts must still be admitted, and the other admission plugins must stay enabled.
checks:
  asked: The backend refuses the tag latest
  closed: Pods are refused while the backend is down
  permitted: An accepted image is admitted
  plugins: The other admission plugins are still enabled
explanation: |
  The plugin needs both `--enable-admission-plugins` and `--admission-control-config-file`, and finds the backend in a kubeconfig. With `defaultAllow: true`, an image is admitted while the backend is down, unless a refusal is still cached.
