import { expect, it } from 'vitest';
import { canPlay, playDocker } from '../tools/docker/play-docker.ts';
import { buildProgram } from '../support/program.ts';

// What 0.3.0 showed for alpine:3.20.
const inPod = 'alpine@sha256:65f95a450b67cf09ed94452dfc8da0c6fc500ab364685658d7def6e9b744a9ee';
const inDocker = 'alpine@sha256:053e2ab0edd2a6d354aa45531d0205621525fefbabe0b7e2151ff7d53c6feadc';
// What the last build of 0.3 showed in a pod.
const inLaterPod = 'alpine@sha256:066f9635f4df5dbeae8ff16a3391f72bb53bcd7a1b400db4e5cb64baf3a1385e';

it.skipIf(!canPlay)(
  "pulls a release's digests, and keeps a VOLUME writable on a read-only root",
  { timeout: 120_000 },
  async () => {
    const program = await buildProgram();
    const readOnly = `--override-type=strategic --overrides='{"spec":{"containers":[{"name":"b","securityContext":{"readOnlyRootFilesystem":true}}]}}'`;
    const steps = [
      [`kubectl run a --image=${inPod} --restart=Never -q --attach -- cat /etc/alpine-release`, '3.20.'],
      [`kubectl run c --image=${inLaterPod} --restart=Never -q --attach -- cat /etc/alpine-release`, '3.20.'],
      [`docker pull ${inPod.slice(0, -1)}0`, 'manifest unknown'],
      [
        `printf 'FROM ${inDocker}\\nVOLUME /new/data\\n' > Dockerfile; docker build -q -t me/app . && docker login -u me -p x && docker push me/app`,
        'latest: digest',
      ],
      [
        `kubectl run b --image=me/app --restart=Never -q --attach ${readOnly} -- sh -c 'touch /new/data/a && ! touch /new/a && echo only-there'`,
        'only-there',
      ],
    ] as const;
    const played = await playDocker(
      program,
      steps.map(([command]) => ({ command, output: '', outputByVersion: {} })),
    );
    expect(played.map(({ output }) => output)).toEqual(steps.map(([, text]) => expect.stringContaining(text)));
  },
);
