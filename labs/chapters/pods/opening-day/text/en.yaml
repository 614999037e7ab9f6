level:
  learned: A Pod's containers always share their network, hostname and shared memory. Other files need a volume, and processes need `shareProcessNamespace`.
steps:
  coffee: Three customers wait at port 80, but the shop keeps crashing. **Repair the file and press Apply,** which replaces the Pod, because its `env` cannot change.
  cake: The shop is open, and the next customer wants cake, which comes over the network. **Get the shop's call through to `baker`.**
  bread: The last customer wants bread, which is a file and travels on the volume. **Get it onto the shelf.**
checks:
  coffee:
    title: Coffee is served
  cake:
    title: Cake is served
  bread:
    title: Bread is served
messages:
  coffee:
    expected: coffee for the customers
    observed: there was none
    happened: The shop does not respond on port 80.
    next: The Pod `bakery` needs a running container `shop`.
  coffee/taken:
    expected: coffee for the customers
    observed: there was none
    happened: "`shop` crashes with `Address already in use`."
    next: See which container holds its port.
  cake:
    expected: cake for the customers
    observed: there was none
    happened: "`shop` has no cake, because no call reaches `baker`."
    next: Put an address into `BAKER`.
  cake/name:
    expected: cake for the customers
    observed: there was none
    happened: The name in `BAKER` leads nowhere, because containers have no addresses of their own.
    next: Both are plugged into one network, like two programs on one machine.
  cake/port:
    expected: cake for the customers
    observed: there was none
    happened: The call was refused, because nothing listens on that port.
    next: Follow the line from `baker` to its port.
  cake/itself:
    expected: cake for the customers
    observed: there was none
    happened: The shop called itself, because port 80 is its own.
    next: Follow the line from `baker` to its port.
  bread:
    expected: fresh bread for the customers
    observed: there was none
    happened: The shelf is empty, because each container has its own files.
    next: The volume must be mounted at the oven, and at the shelf.
  bread/elsewhere:
    expected: fresh bread for the customers
    observed: there was none
    happened: The volume reaches the shop, but in a directory from which it sells nothing.
    next: Each container picks its own `mountPath`. Read the path under the empty shelf.
  bread/forged:
    expected: bread from the volume
    observed: bread from elsewhere
    happened: "The shop serves bread, but not from a volume that it shares with `baker`."
    next: "Mount the same volume in both containers."
hints:
  - Follow the lines, the call and the bread in the picture.
  - The containers share one address and its ports, but not their files.
  - Set `PORT` to 81 and `BAKER` to `localhost:81`, and mount `tray` at `/shelf` in `shop`.
