import { commandsIn } from '../../images/catalog/index.ts';
import type { AddOnImage } from '../../images/index.ts';
import { bashScript, serverImage, writableFolder } from './base.ts';

const home = '/opt/bitnami/redis';
const dataFolder = '/bitnami/redis/data';

const run = `warn_of_others REDIS 'VERSION|(MASTER_)?(PASSWORD|PORT_NUMBER)|MASTER_HOST|REPLICATION_MODE|DATA_DIR|AOF_ENABLED|RDB_POLICY|DISABLE_COMMANDS|EXTRA_FLAGS'
if is_boolean_yes "$REDIS_TLS_ENABLED"; then fail "The lab's Redis has no TLS. Unset REDIS_TLS_ENABLED."; fi
password=$(setting REDIS_PASSWORD)
[ -n "$password" ] || is_boolean_yes "$ALLOW_EMPTY_PASSWORD" ||
  fail "REDIS_PASSWORD is empty. Set it, or set ALLOW_EMPTY_PASSWORD=yes for a server without a password."

directive() { local value=\${2//\\\\/\\\\\\\\}; printf '%s "%s"\\n' "$1" "\${value//\\"/\\\\\\"}"; }

config=${home}/mounted-etc/redis.conf
if [ ! -f $config ]; then
  config=${home}/etc/redis.conf
  mkdir -p "\${REDIS_DATA_DIR:=${dataFolder}}"
  {
    directive port "\${REDIS_PORT_NUMBER:-6379}"
    directive dir "$REDIS_DATA_DIR"
    directive appendonly "\${REDIS_AOF_ENABLED:-yes}"
    directive save "$(echo "$REDIS_RDB_POLICY" | tr '#' ' ')"
    directive requirepass "$password"
    for name in \${REDIS_DISABLE_COMMANDS//,/ }; do directive "rename-command $name" ''; done
    case "$REDIS_REPLICATION_MODE" in
      ''|master) ;;
      slave|replica)
        [ -n "$REDIS_MASTER_HOST" ] || fail "A replica needs REDIS_MASTER_HOST."
        directive "slaveof $REDIS_MASTER_HOST" "\${REDIS_MASTER_PORT_NUMBER:-6379}"
        directive masterauth "$(setting REDIS_MASTER_PASSWORD)" ;;
      *) fail "REDIS_REPLICATION_MODE must be master or replica." ;;
    esac
    [ ! -f ${home}/mounted-etc/overrides.conf ] || directive include ${home}/mounted-etc/overrides.conf
  } > $config
fi
exec redis-server $config --daemonize no $REDIS_EXTRA_FLAGS "$@"`;

/** Redis, which needs a password unless told otherwise. */
export const bitnamiRedis: AddOnImage = serverImage({
  name: 'redis',
  newest: '8.2.1',
  run,
  config: (REDIS_VERSION) => ({ environment: { REDIS_VERSION }, exposedPorts: ['6379/tcp'] }),
  files: {
    ...commandsIn(`${home}/bin`, ['redis-cli']),
    ...commandsIn('/usr/bin', ['redis-server']),
    // The chart's scripts call this one directly.
    [`${home}/bin/redis-server`]: bashScript('announce Redis\nexec /usr/bin/redis-server "$@"'),
    [`${home}/etc/`]: writableFolder,
    [`${home}/tmp/`]: writableFolder,
    '/bitnami/redis/': writableFolder,
    [`${dataFolder}/`]: writableFolder,
  },
});
