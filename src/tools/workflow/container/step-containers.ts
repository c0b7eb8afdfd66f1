import type { EngineClient } from '../../docker/index.ts';
import type { HttpRequest } from '../../shared/index.ts';
import type { JobContainer } from './job-container.ts';

const jobLabel = 'lab.drydock.dev/workflow-job';

/** Marks a container that a step creates as the job's. Other requests stay as they are. */
export function withJobLabel(request: HttpRequest, job: JobContainer): HttpRequest {
  if (!request.path.includes('/containers/create') || typeof request.body !== 'string') return request;
  const config = JSON.parse(request.body) as { readonly Labels?: object };
  return { ...request, body: JSON.stringify({ ...config, Labels: { ...config.Labels, [jobLabel]: job.id } }) };
}

/** Removes the containers that the job's steps have left, and resolves with their names. */
export async function removeStepContainers(engine: EngineClient, job: JobContainer): Promise<readonly string[]> {
  const filters = JSON.stringify({ label: [`${jobLabel}=${job.id}`] });
  const left = await engine.get<readonly { Id: string; Names: string[] }[]>('/containers/json', { all: true, filters });
  // One with --rm may be gone already.
  for (const { Id } of left) await engine.delete(`/containers/${Id}`, { force: true, v: true }).catch(() => undefined);
  return left.map(({ Names: [name = ''] }) => name.slice(1));
}
