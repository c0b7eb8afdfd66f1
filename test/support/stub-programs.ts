import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

/** Writes a docker, kind, minikube and k3d that record what they are told to do, and then run `script`. They need /bin/sh. */
export function writeStubPrograms(folder: string, script = ''): { calls(): string[] } {
  const log = path.join(folder, 'calls');
  mkdirSync(folder, { recursive: true });
  writeFileSync(log, '');
  for (const name of ['docker', 'kind', 'minikube', 'k3d']) {
    const record = `[ "$1" = version ] || [ "$1" = images ] || (IFS='|'; echo "${name}|$*" >>'${log}')`;
    writeFileSync(path.join(folder, name), `#!/bin/sh\n${record}\n${script}\n`, { mode: 0o755 });
  }
  return {
    calls: () =>
      readFileSync(log, 'utf8')
        .replace(/:\w+-drydock-\d+/g, ':TAG')
        .split('\n')
        .slice(0, -1),
  };
}

/** A script for the stubs that keeps a list of the built images. The file `page` of the context decides an image's id. */
export const listsBuilds = `built="\${0%/*}/built"
case $1 in
  build) for context; do :; done; page=none; [ ! -f "$context/page" ] || read -r page <"$context/page"
    echo "\${2#--tag=} sha256:$page" >>"$built" ;;
  images) [ ! -f "$built" ] || while read -r line; do echo "$line"; done <"$built" ;;
esac`;

/** A script for the stubs with which another lab stands in for the real Docker and for `kind load`. */
export const usesLab = (cliPath: string, labFolder: string, kubeconfig: string): string =>
  `export DRYDOCK_LAB='${labFolder}' DRYDOCK_KUBECONFIG='${kubeconfig}'
lab() { '${process.execPath}' '${cliPath}' docker "$@"; }
case $1 in
  version) echo stub ;;
  load) lab login -u me -p any >/dev/null 2>&1 && lab push "$4" ;;
  *) lab "$@" ;;
esac`;
