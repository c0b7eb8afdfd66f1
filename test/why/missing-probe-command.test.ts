import { it, onTestFinished } from 'vitest';
import { openClinic } from './clinic.ts';
import { awaitCause } from './expect-cause.ts';

it('a probe with pgrep in an image without procps', async () => {
  const clinic = await openClinic();
  onTestFinished(() => clinic.close());
  await clinic.apply(`{apiVersion: v1, kind: Pod, metadata: {name: cache}, spec: {containers: [
    {name: redis, image: "redis:7", readinessProbe: {exec: {command: [pgrep, redis-server]}}}]}}`);
  await awaitCause(clinic, {
    id: 'probe-command',
    health: 'warning',
    object: 'Pod cache',
    field: 'spec.containers.0.readinessProbe.exec.command.0',
  });
});
