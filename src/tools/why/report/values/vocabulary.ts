// Words that are the same in every lab, and so are nobody's secret. A missing word costs only a mask.
import { type Schema, schemaNames, schemaOf } from '../../../../kubernetes/api/index.ts';

const programs = `sh bash ash dash zsh echo printf cat ls cd pwd cp mv rm mkdir rmdir touch ln chmod chown sleep date env
  export unset set source exec exit eval trap wait read test if then else elif fi for in do done while until case esac
  grep egrep sed awk cut tr sort uniq wc head tail tee find xargs tar gzip unzip base64 sha256sum md5sum seq dd df du
  ps top kill pkill id whoami hostname uname which watch timeout nohup sudo su vi vim nano code less more clear history
  curl wget nc netstat ss ip ping dig nslookup ssh scp openssl jq git make envsubst useradd adduser addgroup groupadd
  chpasswd htpasswd apt apk yum dnf pip pip3 npm npx yarn pnpm uv poetry node nodejs python python3 java jar mvn gradle
  go ruby php flask django gunicorn uvicorn express psql pg isready dump mysqladmin mysqld mongosh cli stress tini gosu
  kubectl k kustomize docker podman compose helm minikube kind drydock etcdctl etcdutl kubeadm crictl systemctl
  journalctl kubelet containerd argocd eof cmd shell entrypoint corepack shift`;

const subcommands = `get describe apply create delete edit patch replace run expose scale autoscale rollout undo restart
  pause resume logs attach forward debug explain diff label annotate taint cordon uncordon drain auth can i config
  view use current context contexts cluster info api generic tls registry literal dry client server all wide yaml json
  jsonpath custom columns build buildx push pull tag rmi inspect login logout start stop up down prune system network
  connect disconnect load save commit stats install uninstall upgrade rollback repo add remove update search show lint
  package dependency why tunnel addons enable disable snapshot restore put member endpoint init clone ci clean reload
  join reset repair workflow doctor backup revert route range end condition podscheduled req x509 newkey keyout subj addext
  po svc deploy rs ds sts cm ns pv pvc sa sc ing ep hpa pdb cj netpol crd it aux fssl sfl xvf xzf czf rf`;

const images = `busybox alpine ubuntu debian nginx nginxinc unprivileged httpd apache apache2 caddy haproxy traefik tomcat
  redis valkey memcached postgres postgresql mysql mariadb mongo mongodb rabbitmq kafka nats wordpress prometheus prom
  grafana golang openjdk temurin distroless scratch bitnami library hashicorp nicolaka netshoot curlimages hello world
  latest stable slim lts bookworm bullseye trixie jammy noble io k8s ghcr gcr quay com org net local localhost internal
  kubernetes kube etcd coredns apiserver scheduler controller manager proxy metallb cert`;

const files = `etc usr var lib bin sbin opt srv mnt tmp dev proc sys home root share www html htm data log cache conf d
  src dist public static assets app apps web site main index default modules lock requirements dockerfile dockerignore
  initdb pgdata manifests pki ca crt pem key pub ssl certs secrets txt md yml xml js mjs ts py sql css ini cnf toml
  properties resolv hosts localtime zoneinfo nologin out sock pid stdin stdout stderr null zero urandom chart charts templates values base overlays kustomization
  health healthz healthy livez readyz ready live metrics actuator liveness readiness v1 v2`;

const settings = `true false yes no on off none auto always never unless stopped failure any enabled disabled production
  prod development staging testing trace warn warning error fatal notice verbose utf8 utf en us ko kr c utc asia seoul
  tcp udp http https grpc ws post options ro rw bridge bind tmpfs daemon listen frontend backend db database admin user
  guest worker master primary replica headless plain text application keep alive close require prefer trust md5 scram
  sha appendonly nobody successfully completed running pending failed succeeded available progressing degraded synced
  outofsync missing unknown crashloopbackoff imagepullbackoff oomkilled terminating opaque dockerconfigjson basic
  pathprefix exact terminate same head pre hook rewrite redirect urlrewrite requestredirect replaceprefixmatch
  permanent last break uri args remote addr forwarded x real proto request upstream combined errors gateway classic
  infinity iptables ipvs vxlan arpa ip6 insecure integer string boolean number object array list
  of to from with and or not is the a`;

/** Words of the messages of programs. They tell nothing about a value, so they count only in logs. */
const messageWords: ReadonlySet<string> = new Set(
  `accepted address already authentication authorized available bad cannot configuration connect connected connecting
  connection created database denied directory disconnected does done error exception exist exists exiting failed failure
  finished forbidden found healthy initialized initializing invalid is listening loaded loading migration missing no not
  out permission processing ready received refused request required response retrying running shutdown shutting started
  starting stopped stopping success successful such terminated timed timeout unauthorized unavailable undefined
  unexpected unhealthy unknown unreachable waiting warning`.split(/\s+/),
);

/** True for a word that many logs have. */
export const isMessageWord = (word: string): boolean => messageWords.has(word.toLowerCase());

/** What the schemas of Kubernetes' own kinds say. */
interface ApiWords {
  /** In lower case. */
  readonly kinds: ReadonlySet<string>;
  /** The names of the fields that have fields, and of those that hold a number, a quantity or a time. */
  readonly structs: ReadonlySet<string>;
  readonly numbers: ReadonlySet<string>;
  /** All fields, kinds and values of enumerations, and the words above, in lower case. */
  readonly all: ReadonlySet<string>;
}

let loaded: ApiWords | undefined;

/** The words of Kubernetes' API and of common programs. */
export function vocabulary(): ApiWords {
  loaded ??= loadVocabulary();
  return loaded;
}

function loadVocabulary(): ApiWords {
  const kinds = new Set<string>();
  const structs = new Set<string>();
  const numbers = new Set<string>();
  const all = new Set([programs, subcommands, images, files, settings].join(' ').split(/\s+/));
  for (const definition of schemaNames().flatMap((name) => schemaOf(name) ?? [])) {
    const kind = definition.kind?.kind.toLowerCase();
    if (kind !== undefined) kinds.add(kind);
    for (const [name, field] of definition.fields) {
      const schema = leafOf(field.schema);
      all.add(name.toLowerCase());
      if (schema.type === 'object') structs.add(name);
      else if (!['string', 'bytes', 'any'].includes(schema.type)) numbers.add(name);
      if (schema.type === 'string') for (const value of schema.values) all.add(value.toLowerCase());
    }
  }
  for (const kind of kinds)
    for (const form of [kind, `${kind}s`, `${kind}es`, kind.replace(/y$/, 'ies')]) all.add(form);
  return { kinds, structs, numbers, all };
}

const leafOf = (schema: Schema): Schema =>
  schema.type === 'list' ? leafOf(schema.items) : schema.type === 'map' ? leafOf(schema.values) : schema;
