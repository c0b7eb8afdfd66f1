import type { GraphItem, PodItem, ServiceItem, SliceItem, WorkloadItem } from '../../../src/editor/graph/index.ts';

/** Small objects for the tests of the graph. Names are also uids. */
const base = (apiVersion: string, name: string, createdAt = '2026-01-05T10:00:00Z') => ({
  uid: name,
  apiVersion,
  name,
  namespace: 'default',
  createdAt,
});

export const node = (name: string): GraphItem => ({
  ...base('v1', name),
  kind: 'Node',
  state: 'ready',
  isCordoned: false,
  cpuMilli: 4000,
  memoryBytes: 8000,
});

export const pod = (name: string, rest: Partial<PodItem> = {}): PodItem => ({
  ...base('v1', name),
  kind: 'Pod',
  state: 'ready',
  status: 'Running',
  restarts: 0,
  image: 'nginx',
  labels: {},
  cpuMilli: 100,
  memoryBytes: 50,
  ...rest,
});

export const workload = (kind: WorkloadItem['kind'], name: string, rest: Partial<WorkloadItem> = {}): WorkloadItem => ({
  ...base('apps/v1', name),
  kind,
  labels: { app: name },
  ...rest,
});

export const ownedBy = ({ uid, kind, name }: WorkloadItem) => ({ owner: { uid, kind, name } });

export const service = (name: string, selector?: ServiceItem['selector']): ServiceItem => ({
  ...base('v1', `${name}-service`),
  name,
  kind: 'Service',
  ports: '80',
  ...(selector === undefined ? {} : { selector }),
});

export const slice = (of: string, endpoints: SliceItem['endpoints']): SliceItem => ({
  ...base('discovery.k8s.io/v1', `${of}-slice`),
  kind: 'EndpointSlice',
  service: of,
  endpoints,
});
