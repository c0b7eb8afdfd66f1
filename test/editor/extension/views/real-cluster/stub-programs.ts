import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

/** Writes a docker, kind, minikube and k3d that record their arguments and then run `script`. They need /bin/sh. */
export function writeStubPrograms(folder: string, script = ''): { calls(): string[] } {
  const log = path.join(folder, 'calls');
  mkdirSync(folder, { recursive: true });
  writeFileSync(log, '');
  for (const name of ['docker', 'kind', 'minikube', 'k3d']) {
    const record = `[ "$1" = version ] || (IFS='|'; echo "${name}|$*" >>'${log}')`;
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
