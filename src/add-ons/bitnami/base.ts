import type { AddOnImage, ImageConfig, Layer, LayerEntry } from '../../images/index.ts';
import { commandsIn, debianLayer } from '../../images/catalog/index.ts';

/** Where Bitnami's images have their scripts. */
export const scriptsFolder = '/opt/bitnami/scripts';
/** A folder that the image's user may write, and any user in the group 0. */
export const writableFolder: LayerEntry = { owner: 1001, group: 0, mode: 0o775 };

/** An executable that stops at the first error, and has the shared functions. */
export function bashScript(text: string): LayerEntry {
  return { text: `#!/bin/bash\nset -e\n. ${scriptsFolder}/liblab.sh\n${text}\n`, mode: 0o755 };
}

// Charts call the first group by these names. The others are for our own scripts.
const library = `info() { echo "$BITNAMI_APP_NAME INFO  ==> $*" >&2; }
warn() { echo "$BITNAMI_APP_NAME WARN  ==> $*" >&2; }
error() { echo "$BITNAMI_APP_NAME ERROR ==> $*" >&2; }
is_boolean_yes() { case "\${1,,}" in 1|yes|true) return 0 ;; esac; return 1; }
is_dir_empty() { [ -z "$(ls -A "$1" 2>/dev/null)" ]; }

fail() { error "$*"; exit 1; }
announce() { info "This is the lab's version of Bitnami's image: it runs the lab's $1, with Bitnami's paths."; }

# Prints the first of the named variables that is set. NAME_FILE comes before NAME.
setting() {
  local name file
  for name in "$@"; do
    file=\${name}_FILE
    if [ -n "\${!file}" ]; then cat "\${!file}"; return; fi
    if [ -n "\${!name}" ]; then printf %s "\${!name}"; return; fi
  done
}

# Names the variables with the prefix $1 that the pattern $2 lacks, unless they are off or describe a Service.
warn_of_others() {
  local names
  names=$(env | grep -E "^$1_[A-Z0-9_]+=." | grep -vE "^$1_($2)(_FILE)?=|=(no|false|off)$|=tcp://|_SERVICE_|_PORT_[0-9]" | cut -d= -f1 | xargs)
  [ -z "$names" ] || warn "These variables have no effect in the lab: $names"
}
`;

/** Debian with the shell libraries. */
export const baseLayers: readonly Layer[] = [
  debianLayer,
  {
    ...commandsIn('/usr/bin', ['openssl']),
    [`${scriptsFolder}/liblab.sh`]: library,
    ...Object.fromEntries(
      ['fs', 'log', 'os', 'validations'].map((name) => [`${scriptsFolder}/lib${name}.sh`, { link: 'liblab.sh' }]),
    ),
  },
];

interface BitnamiServer {
  readonly name: string;
  readonly newest: string;
  /** The script that configures and starts the server. */
  readonly run: string;
  readonly config: (version: string) => Partial<ImageConfig>;
  readonly files: Layer;
}

/** The image of a server. Its tags look like 8.2, 8.2.1 or 8.2.1-debian-12-r0. */
export function serverImage({ name, newest, run, config, files }: BitnamiServer): AddOnImage {
  const entrypoint = `${scriptsFolder}/${name}/entrypoint.sh`;
  const command = `${scriptsFolder}/${name}/run.sh`;
  const scripts: Layer = {
    [entrypoint]: bashScript('exec "$@"'),
    [command]: bashScript(run),
    '/entrypoint.sh': { link: entrypoint },
    '/run.sh': { link: command },
  };
  const searchPath = `/opt/bitnami/${name}/bin:/opt/bitnami/${name}/sbin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin`;
  return {
    repositories: `bitnami/${name} bitnamilegacy/${name} public.ecr.aws/bitnami/${name}`,
    newest,
    image(tag) {
      const given = tag.replace(/^v|-.*/g, '');
      const version = newest.startsWith(`${given}.`) ? newest : `${given}.0.0`.split('.', 3).join('.');
      const own = config(version);
      const environment = {
        PATH: searchPath,
        HOME: '/',
        BITNAMI_APP_NAME: name,
        APP_VERSION: version,
        ...own.environment,
      };
      return {
        config: { entrypoint: [entrypoint], command: [command], user: '1001', ...own, environment },
        layers: [...baseLayers, files, scripts],
      };
    },
  };
}
