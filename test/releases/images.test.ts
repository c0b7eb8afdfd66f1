import { expect, it } from 'vitest';
import { needsGnuTools, playDocker } from '../tools/docker/play-docker.ts';
import { buildProgram } from '../support/program.ts';
import { formerAlpine } from './former-alpine.ts';

it("pulls Docker's digest in a pod, but none of an earlier release, and keeps a VOLUME writable on a read-only root", {
  ...needsGnuTools,
  timeout: 120_000,
}, async () => {
  const program = await buildProgram();
  const readOnly = `--override-type=strategic --overrides='{"spec":{"containers":[{"name":"b","securityContext":{"readOnlyRootFilesystem":true}}]}}'`;
  const steps = [
    [
      `digest=$(docker pull alpine:3.20 | grep -o 'sha256:.*'); kubectl run a --image=alpine@$digest --restart=Never -q --attach -- cat /etc/alpine-release`,
      '3.20.',
    ],
    [`docker pull ${formerAlpine.inDocker}`, 'manifest unknown'],
    [
      `printf 'FROM alpine:3.20\\nVOLUME /new/data\\n' > Dockerfile; docker build -q -t me/app . && docker login -u me -p x && docker push me/app`,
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
});
