# shellcheck shell=bash
# Runs the commands of the last core chapter on the real nodes, with the project's reference, and records what they print.
#   bash test/parity/start-nodes.sh test/parity/shop/record-chapter.sh GATEWAY-API.yaml
# kind and Docker have stand-ins here, so their lines are recorded without output.
. "$TOP/test/parity/shop/cluster.sh"
. "$TOP/test/parity/shop/shops.sh"

blocks_in() { awk -v language="$1" '/^```/ { inside = substr($1, 4) == language; next } inside' "$TOP/docs/book/real-cluster.mdx"; }

# The nodes keep running, so this removes what was made by hand, and adds what local/up.sh would download.
replace_cluster() {
  k delete -f first/ --cascade=foreground
  k delete secret/database namespace/provider
  k apply --server-side -f "$gateway_api"
}

run_line() {
  case $1 in
    "kind create "*) cp ~/cp/admin.conf "$KUBECONFIG" ;;
    "kind delete "*) replace_cluster ;;
    "kind "* | "docker "*) eval "$1" ;;
    *) eval "$1" >>~/recording 2>&1 ;;
  esac
}

gateway_api=$(cd "$TOP" && realpath -e "${1:?give the file standard-install.yaml of the Gateway API}") || exit 2
shop_cluster "$gateway_api"
k delete -f "$gateway_api"
fresh_volumes
write_shop stage-11 ~/shop
cd ~/shop || exit 2
mkdir first
blocks_in yaml >first/shop.yaml
while read -r -u 3 line; do
  echo "\$ $line" | tee -a ~/recording
  run_line "$line" || echo "[exit $?]" | tee -a ~/recording
done 3< <(blocks_in bash)
sed "s|$HOME|~|g" ~/recording >"$TOP/test/parity/data/real-cluster.txt"
