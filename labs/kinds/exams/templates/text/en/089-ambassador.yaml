title: Put a proxy beside an application
task: |
  The container of the Deployment `<<app>>` in the namespace `<<namespace>>` listens only on the loopback address. Do not change that container or the ConfigMap.

  1. Add a second container named `<<name>>`, with the image `nginx:1.27`.
  2. Give it the files of the ConfigMap `<<app>>-proxy` in `/etc/nginx/conf.d`.
  3. Make port 80 of the Service `<<app>>` reach the application through this proxy.
checks:
  container: The Pod has the nginx container
  configured: nginx forwards to the application
  service: The Service reaches the application
  unchanged: The application still listens on the loopback address
phrases:
  proxy: no container has this name and image
  listen: the container `app` has different arguments
explanation: |
  The containers of a Pod share one network namespace, so the proxy reaches the application at `127.0.0.1`. The Service must target the port in the proxy's `listen` directive.
