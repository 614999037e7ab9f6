// Parses image names, resolves registry mirrors, and recognizes names that may be public images.

// cspell:ignore daocloud myhuaweicloud nvcr aliyuncs tencentyun

/** A name in its parts, as the runtime reads it. Source: distribution/reference normalize.go. */
interface ImageName {
  readonly registry: string;
  readonly repository: string;
  readonly tag: string;
  readonly digest: string | undefined;
}

export function parseImageName(name: string): ImageName {
  const [withoutDigest, digest] = name.split("@");
  const slash = withoutDigest.indexOf("/");
  const head = slash < 0 ? "" : withoutDigest.slice(0, slash);
  const hasRegistry = head.includes(".") || head.includes(":") || head === "localhost";
  const rest = hasRegistry ? withoutDigest.slice(slash + 1) : withoutDigest;
  const colon = rest.lastIndexOf(":");
  const path = colon < 0 ? rest : rest.slice(0, colon);
  const repository = hasRegistry || path.includes("/") ? path : `library/${path}`;
  return {
    registry: hasRegistry ? head : "docker.io",
    repository,
    tag: colon < 0 ? "latest" : rest.slice(colon + 1),
    digest,
  };
}

/** Prefixes that redirect to, or mirror, another registry. Each is applied in turn. Source: DaoCloud/public-image-mirror; the documentation of the other mirrors. */
const MIRRORS: readonly (readonly [prefix: RegExp, original: string])[] = [
  [/^(?:m\.daocloud\.io|swr\.[\w-]+\.myhuaweicloud\.com\/ddn-k8s)\//, ""],
  [/^(gcr|ghcr|quay|nvcr)\.(?:m\.daocloud\.io|nju\.edu\.cn)\//, "$1.io/"],
  [/^(?:k8s\.gcr\.io|k8s(?:-gcr)?\.m\.daocloud\.io)\//, "registry.k8s.io/"],
  [/^(?:gcr\.io|registry(?:\.[\w-]+)?\.aliyuncs\.com)\/google[_-]containers\//, "registry.k8s.io/"],
  [/^registry\.k8s\.io\/(coredns|metrics-server)$/, "$&/$1"],
  [/^gcr\.io\/google_samples\//, "gcr.io/google-samples/"],
  [
    /^(?:(?:index\.|registry-1\.)?docker\.io|mirror\.gcr\.io|public\.ecr\.aws\/docker(?=\/library)|docker\.(?:m\.daocloud\.io|1ms\.run|(?:nju|mirrors\.ustc)\.edu\.cn)|\w+\.mirror\.aliyuncs\.com|mirror\.ccs\.tencentyun\.com|hub-mirror\.c\.163\.com)\/(?:library\/)?/,
    "",
  ],
];

/** The usual name of an image's repository, without a tag: `nginx`, `grafana/grafana`, `registry.k8s.io/pause`. */
export function repositoryOf(name: string): string {
  const { registry, repository } = parseImageName(name);
  return MIRRORS.reduce(
    (fullName, [prefix, original]) => fullName.replace(prefix, original),
    `${registry}/${repository}`,
  );
}

/** Repositories without an owner, by registry. Source: docker-library/official-images; the examples of the Kubernetes documentation. */
const TOP_LEVEL: Readonly<Record<string, readonly string[]>> = {
  "docker.io": (
    "adminer aerospike almalinux alt amazoncorretto amazonlinux arangodb archlinux backdrop bash bonita buildpack-deps caddy cassandra centos chronograf cirros " +
    "clearlinux clickhouse clojure composer consul convertigo couchbase couchdb crate dart debian django docker drupal eclipse-mosquitto eclipse-temurin eggdrop " +
    "elasticsearch elixir emqx erlang fedora flink fluentd friendica gazebo gcc geonetwork ghost golang gradle groovy haproxy haskell haxe hitch hylang " +
    "ibm-semeru-runtimes ibmjava influxdb irssi java jenkins jetty joomla jruby julia kapacitor kibana kong krakend lightstreamer liquibase logstash mageia matomo " +
    "maven mediawiki memcached mongo mongo-express monica mono nats nats-streaming neo4j neurodebian nextcloud node notary odoo open-liberty openjdk opensuse " +
    "oraclelinux orientdb owncloud percona photon php php-zendserver phpmyadmin piwik plone postfixadmin pypy python r-base rabbitmq rails rakudo-star redmine " +
    "registry rethinkdb rocket.chat rockylinux ros ruby rust sapmachine satosa sentry silverpeas solr sonarqube spark spiped storm swift swipl teamspeak telegraf " +
    "tomcat tomee traefik unit varnish vault websphere-liberty xwiki yourls znc zookeeper"
  ).split(" "),
  "registry.k8s.io": (
    "addon-resizer cassandra conformance cuda-vector-add defaultbackend defaultbackend-amd64 fluentd-elasticsearch fluentd-gcp guestbook " +
    "kubectl kubernetes-dashboard-amd64 kubernetes-zookeeper metrics-server-amd64 nginx node-problem-detector redis-slave test-webserver ubuntu-slim volume-nfs"
  ).split(" "),
};

/** On these registries, every other repository has an owner. */
const WITH_OWNERS: readonly string[] = ["docker.io", "registry.k8s.io", "gcr.io", "ghcr.io", "quay.io"];

/** Hosts that are not on the internet: addresses, single labels, and reserved or private domains. Source: RFC 2606, RFC 6761, RFC 6762. */
const NOT_ON_THE_INTERNET =
  /^[^.]*$|(?:^|\.)(?:\d+|example|invalid|test|local|localhost|internal|svc|lan|corp|home|example\.(?:com|net|org))(?::\d+)?$/;

/** Whether a registry on the internet may have the image. Any host that could exist is taken to be such a registry. */
export function mayBePublic(name: string): boolean {
  const { registry, repository } = parseImageName(repositoryOf(name));
  const path = repository.replace(/^library\//, "");
  if (!WITH_OWNERS.includes(registry)) return !NOT_ON_THE_INTERNET.test(registry);
  return path.includes("/") || TOP_LEVEL[registry]?.includes(path) === true;
}

/** What the API warning, the Event and the container's log say about a placeholder. */
export function placeholderNotice(image: string): string {
  return `image "${image}" is not simulated: a placeholder runs instead, which listens and passes probes on the declared ports`;
}
