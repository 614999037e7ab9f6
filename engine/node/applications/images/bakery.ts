// Two containers that need each other. The shop has its own coffee, and gets cake over HTTP and bread as a file.
import type { Image } from "./image.ts";
import { busybox } from "./tools.ts";

const SHOP = `trap exit TERM
mkdir -p /www
cd /www
echo fresh > coffee
ln -s "\${SHELF:-/shelf}/bread" bread
if [ -n "$BAKER" ]; then
  (until wget -T 1 -qO /tmp/cake "$BAKER"; do sleep 1; done; mv /tmp/cake cake) &
fi
sleep "\${DELAY:-1}"
httpd -f -p 80 &
wait $!
`;

const BAKER = `trap exit TERM
mkdir -p /www "\${OVEN:=/oven}"
[ -f "$OVEN/bread" ] || { echo fresh > "$OVEN/bread"; echo "Baked a loaf"; }
echo fresh > /www/index.html
sleep "\${DELAY:-0}"
httpd -f -p "\${PORT:-81}" -h /www &
wait $!
`;

export const bakeryImages: readonly Image[] = Object.entries({ "bakery-shop": SHOP, baker: BAKER }).map(
  ([name, script]) => ({
    ...busybox,
    names: [`workbook.example/${name}`],
    tags: ["1.0"],
    files: { "/app/run.sh": script },
    entrypoint: ["sh", "/app/run.sh"],
    command: [],
  }),
);
