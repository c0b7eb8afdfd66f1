import { imageVolumesFile } from '../../linux/kernel/index.ts';
import {
  account,
  commandsIn,
  debianLayer,
  firstScripts,
  missingPostgresTools,
  postgresPrograms,
} from '../../images/catalog/index.ts';
import type { AddOnImage } from '../../images/index.ts';
import { bashScript, serverImage, writableFolder } from './base.ts';

const home = '/opt/bitnami/postgresql';
const volume = '/bitnami/postgresql';

/** The settings that a variable of the same name sets, such as POSTGRESQL_TIMEZONE. */
const settings =
  'CLIENT_MIN_MESSAGES DEFAULT_TRANSACTION_ISOLATION MAX_CONNECTIONS PASSWORD_ENCRYPTION STATEMENT_TIMEOUT TIMEZONE WAL_LEVEL';

// The original writes its files anew at each start too. A mounted file overrides the variables.
const writeConfiguration = `{
  echo "include_if_exists '$PGDATA/postgresql.conf'"
  for name in ${settings}; do
    value=$(either "$name")
    [ -z "$value" ] || echo "$name = '$value'"
  done
  echo "include_if_exists '${volume}/conf/postgresql.conf'"
  is_dir_empty ${volume}/conf/conf.d || echo "include_dir '${volume}/conf/conf.d'"
} > ${home}/tmp/postgresql.conf
hba=${volume}/conf/pg_hba.conf
if [ ! -f $hba ]; then
  hba=${home}/tmp/pg_hba.conf
  printf '%s\\n' 'local all all trust' 'host all all 127.0.0.1/32 trust' "host all all all \${POSTGRES_HOST_AUTH_METHOD:-md5}" > $hba
fi`;

// It translates Bitnami's variables into those of the official image, which the lab's server reads.
const run = `announce PostgreSQL
warn_of_others 'POSTGRES(QL)?' 'USER(NAME)?|(POSTGRES_)?PASSWORD|DATABASE|DB|PORT_NUMBER|(VOLUME|DATA)_DIR|EXTRA_FLAGS|INITDB_ARGS|${settings.replaceAll(' ', '|')}'
either() { local name names; for name in "$@"; do names="$names POSTGRESQL_$name POSTGRES_$name"; done; setting $names; }
case "$(either REPLICATION_MODE)" in slave|replica) fail "The lab's PostgreSQL has no replication. Run a single server." ;; esac
if is_boolean_yes "$(either ENABLE_TLS)" || is_boolean_yes "$(either ENABLE_LDAP)"; then
  fail "The lab's PostgreSQL has neither TLS nor LDAP."
fi
is_dir_empty /docker-entrypoint-preinitdb.d || warn "The lab does not run the scripts in /docker-entrypoint-preinitdb.d."

LAB_USER=$(either USERNAME USER)
LAB_PASSWORD=$(either PASSWORD)
LAB_ADMIN_PASSWORD=$(either POSTGRES_PASSWORD)
database=$(either DATABASE DB)
if is_boolean_yes "$ALLOW_EMPTY_PASSWORD"; then export POSTGRES_HOST_AUTH_METHOD=trust
elif [ -z "$LAB_PASSWORD" ]; then
  fail "POSTGRESQL_PASSWORD is empty. Set it, or set ALLOW_EMPTY_PASSWORD=yes for a server without a password."
fi

unset POSTGRES_USER_FILE POSTGRES_PASSWORD_FILE POSTGRES_DB_FILE
export LAB_USER="\${LAB_USER:-postgres}" LAB_PASSWORD LAB_ADMIN_PASSWORD
export POSTGRES_USER=postgres POSTGRES_PASSWORD="$LAB_PASSWORD" POSTGRES_DB="\${database:-postgres}"
export PGDATA="\${POSTGRESQL_DATA_DIR:-\${PGDATA:-\${POSTGRESQL_VOLUME_DIR:-${volume}}/data}}"
export PGPORT="$(either PORT_NUMBER)" DRYDOCK_ENTRYPOINT=1 DRYDOCK_SOCKET_FOLDER=/tmp
export POSTGRES_INITDB_ARGS="$(either INITDB_ARGS)" LANG="\${LANG:-en_US.UTF-8}"
touch ${home}/tmp/.initialized
${writeConfiguration}
exec postgres --config-file=${home}/tmp/postgresql.conf --hba_file=$hba $(either EXTRA_FLAGS) "$@"`;

// Unlike in the official image, a named user is no superuser, and postgres then has only the password given for it.
const firstStart = `quoted() { printf %s "$1\${2//$1/$1$1}$1"; }
password() { if [ -n "$1" ]; then quoted "'" "$1"; else echo NULL; fi; }
if [ "$LAB_USER" != postgres ]; then
  role=$(quoted '"' "$LAB_USER")
  admin() { psql -q -v ON_ERROR_STOP=1 -d "$POSTGRES_DB" -c "$1"; }
  admin "CREATE ROLE $role LOGIN CREATEDB PASSWORD $(password "$LAB_PASSWORD")"
  admin "ALTER ROLE postgres PASSWORD $(password "$LAB_ADMIN_PASSWORD")"
  [ "$POSTGRES_DB" = postgres ] || admin "ALTER DATABASE $(quoted '"' "$POSTGRES_DB") OWNER TO $role"
  export PGUSER="$LAB_USER" POSTGRES_USER="$LAB_USER"
fi
${firstScripts}`;

/** PostgreSQL, with its data in /bitnami/postgresql. */
export const bitnamiPostgresql: AddOnImage = serverImage({
  name: 'postgresql',
  newest: '17.6.0',
  run,
  config: (PG_VERSION) => ({
    environment: { PG_VERSION, PG_MAJOR: `${Number.parseInt(PG_VERSION, 10)}` },
    exposedPorts: ['5432/tcp'],
  }),
  files: {
    ...account(debianLayer, 'postgres', 1001, 1001),
    ...commandsIn(`${home}/bin`, postgresPrograms),
    ...missingPostgresTools,
    '/usr/local/bin/docker-init-scripts.sh': bashScript(firstStart),
    '/docker-entrypoint-initdb.d/': '',
    [`${home}/conf/`]: writableFolder,
    [`${home}/tmp/`]: writableFolder,
    [`${volume}/`]: writableFolder,
    [imageVolumesFile]: `${volume}\n`,
  },
});
