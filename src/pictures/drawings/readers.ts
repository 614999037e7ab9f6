// Generated from labs/format/pictures/formats.ts by `npm test -- src/pictures/drawings/register labs/format/pictures -u`.
import { addressMapReader } from "./addresses/address-map/reader.ts";
import { albReader } from "./traffic/alb/reader.ts";
import { alertReader } from "./monitoring/alert/reader.ts";
import { answersReader } from "./network/answers/reader.ts";
import { appsReader } from "./workloads/apps/reader.ts";
import { auditReader } from "./security/audit/reader.ts";
import { autoscalerReader } from "./workloads/autoscaler/reader.ts";
import { bakeryReader } from "./pods/bakery/reader.ts";
import { blocksReader } from "./addresses/blocks/reader.ts";
import { buildsReader } from "./releases/builds/reader.ts";
import { capacityReader } from "./scheduling/capacity/reader.ts";
import { cardsReader } from "./general/cards/reader.ts";
import { chainReader } from "./network/chain/reader.ts";
import { componentsReader } from "./control-plane/components/reader.ts";
import { conntrackReader } from "./network/conntrack/reader.ts";
import { copiesReader } from "./security/copies/reader.ts";
import { deliveryReader } from "./releases/delivery/reader.ts";
import { distanceReader } from "./control-plane/distance/reader.ts";
import { dutiesReader } from "./control-plane/duties/reader.ts";
import { encryptionReader } from "./security/encryption/reader.ts";
import { endpointsReader } from "./network/endpoints/reader.ts";
import { expiryReader } from "./security/expiry/reader.ts";
import { flannelReader } from "./network/flannel/reader.ts";
import { gatesReader } from "./security/gates/reader.ts";
import { gitopsReader } from "./releases/gitops/reader.ts";
import { ingressReader } from "./traffic/ingress/reader.ts";
import { journeyReader } from "./network/journey/reader.ts";
import { lanesReader } from "./general/lanes/reader.ts";
import { latencyReader } from "./monitoring/latency/reader.ts";
import { layersReader } from "./releases/layers/reader.ts";
import { lifelinesReader } from "./pods/lifelines/reader.ts";
import { limitsReader } from "./scheduling/limits/reader.ts";
import { linkedReader } from "./general/linked/reader.ts";
import { loadsReader } from "./traffic/loads/reader.ts";
import { lookupsReader } from "./network/lookups/reader.ts";
import { machineReader } from "./control-plane/machine/reader.ts";
import { memoryReader } from "./scheduling/memory/reader.ts";
import { mtuReader } from "./network/mtu/reader.ts";
import { nlbReader } from "./traffic/nlb/reader.ts";
import { nodesReader } from "./scheduling/nodes/reader.ts";
import { outputsReader } from "./general/outputs/reader.ts";
import { overloadReader } from "./traffic/overload/reader.ts";
import { packetsReader } from "./network/packets/reader.ts";
import { pagingReader } from "./monitoring/paging/reader.ts";
import { placementReader } from "./scheduling/placement/reader.ts";
import { plugboardReader } from "./network/plugboard/reader.ts";
import { poolReader } from "./addresses/pool/reader.ts";
import { privilegesReader } from "./security/privileges/reader.ts";
import { probesReader } from "./pods/probes/reader.ts";
import { protectionReader } from "./security/protection/reader.ts";
import { provisioningReader } from "./storage/provisioning/reader.ts";
import { pullsReader } from "./releases/pulls/reader.ts";
import { quarantineReader } from "./security/quarantine/reader.ts";
import { queriesReader } from "./monitoring/queries/reader.ts";
import { quorumReader } from "./control-plane/quorum/reader.ts";
import { raftReader } from "./control-plane/raft/reader.ts";
import { rankingReader } from "./scheduling/ranking/reader.ts";
import { reachReader } from "./security/reach/reader.ts";
import { reconcileReader } from "./control-plane/reconcile/reader.ts";
import { relayReader } from "./control-plane/relay/reader.ts";
import { replicasReader } from "./workloads/replicas/reader.ts";
import { requestsReader } from "./traffic/requests/reader.ts";
import { rolloutReader } from "./workloads/rollout/reader.ts";
import { roomsReader } from "./pods/rooms/reader.ts";
import { routesReader } from "./addresses/routes/reader.ts";
import { scalingReader } from "./workloads/scaling/reader.ts";
import { scheduleReader } from "./workloads/schedule/reader.ts";
import { settingsReader } from "./pods/settings/reader.ts";
import { sharesReader } from "./traffic/shares/reader.ts";
import { shopReader } from "./workloads/shop/reader.ts";
import { shutdownReader } from "./pods/shutdown/reader.ts";
import { sidecarsReader } from "./pods/sidecars/reader.ts";
import { sightReader } from "./pods/sight/reader.ts";
import { sitesReader } from "./control-plane/sites/reader.ts";
import { socketsReader } from "./pods/sockets/reader.ts";
import { spreadReader } from "./traffic/spread/reader.ts";
import { subnetsReader } from "./addresses/subnets/reader.ts";
import { switchboardReader } from "./control-plane/switchboard/reader.ts";
import { terminalReader } from "./general/terminal/reader.ts";
import { trialsReader } from "./security/trials/reader.ts";
import { upgradeReader } from "./control-plane/upgrade/reader.ts";
import { usageReader } from "./workloads/usage/reader.ts";
import { versionsReader } from "./control-plane/versions/reader.ts";
import { vitalsReader } from "./pods/vitals/reader.ts";
import { volumesReader } from "./storage/volumes/reader.ts";
import { webhooksReader } from "./security/webhooks/reader.ts";
import { wiringReader } from "./network/wiring/reader.ts";
import { writersReader } from "./storage/writers/reader.ts";
import { zonesReader } from "./scheduling/zones/reader.ts";

export const READERS: Readonly<Record<string, object>> = {
  "address-map": addressMapReader,
  alb: albReader,
  alert: alertReader,
  answers: answersReader,
  apps: appsReader,
  audit: auditReader,
  autoscaler: autoscalerReader,
  bakery: bakeryReader,
  blocks: blocksReader,
  builds: buildsReader,
  capacity: capacityReader,
  cards: cardsReader,
  chain: chainReader,
  components: componentsReader,
  conntrack: conntrackReader,
  copies: copiesReader,
  delivery: deliveryReader,
  distance: distanceReader,
  duties: dutiesReader,
  encryption: encryptionReader,
  endpoints: endpointsReader,
  expiry: expiryReader,
  flannel: flannelReader,
  gates: gatesReader,
  gitops: gitopsReader,
  ingress: ingressReader,
  journey: journeyReader,
  lanes: lanesReader,
  latency: latencyReader,
  layers: layersReader,
  lifelines: lifelinesReader,
  limits: limitsReader,
  linked: linkedReader,
  loads: loadsReader,
  lookups: lookupsReader,
  machine: machineReader,
  memory: memoryReader,
  mtu: mtuReader,
  nlb: nlbReader,
  nodes: nodesReader,
  outputs: outputsReader,
  overload: overloadReader,
  packets: packetsReader,
  paging: pagingReader,
  placement: placementReader,
  plugboard: plugboardReader,
  pool: poolReader,
  privileges: privilegesReader,
  probes: probesReader,
  protection: protectionReader,
  provisioning: provisioningReader,
  pulls: pullsReader,
  quarantine: quarantineReader,
  queries: queriesReader,
  quorum: quorumReader,
  raft: raftReader,
  ranking: rankingReader,
  reach: reachReader,
  reconcile: reconcileReader,
  relay: relayReader,
  replicas: replicasReader,
  requests: requestsReader,
  rollout: rolloutReader,
  rooms: roomsReader,
  routes: routesReader,
  scaling: scalingReader,
  schedule: scheduleReader,
  settings: settingsReader,
  shares: sharesReader,
  shop: shopReader,
  shutdown: shutdownReader,
  sidecars: sidecarsReader,
  sight: sightReader,
  sites: sitesReader,
  sockets: socketsReader,
  spread: spreadReader,
  subnets: subnetsReader,
  switchboard: switchboardReader,
  terminal: terminalReader,
  trials: trialsReader,
  upgrade: upgradeReader,
  usage: usageReader,
  versions: versionsReader,
  vitals: vitalsReader,
  volumes: volumesReader,
  webhooks: webhooksReader,
  wiring: wiringReader,
  writers: writersReader,
  zones: zonesReader,
};
