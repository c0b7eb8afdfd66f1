import type { Claims, Id, LineClaim, OverviewClaims } from './claims.ts';
import type { Finding } from './compare-claims.ts';

/** Finds what the overview claims falsely. real: what the oracle expects of the tab *Objects*. */
export function compareOverview({ apps, routes }: OverviewClaims, real: Claims): readonly Finding[] {
  const findings: Finding[] = [];
  const add = (kind: string, text: string): unknown =>
    findings.push({ tab: 'objects', kind: `overview: ${kind}`, text });
  const appOf = new Map(apps.flatMap((app) => app.members.map((id) => [id, app] as const)));
  const existing = [...real.pods, ...real.workloads, ...real.services].map(({ id }) => id);
  for (const id of existing) if (!appOf.has(id)) add('missing object', id);
  for (const { from, kind, to } of real.lines) {
    const belongTogether = kind === 'sends' || (kind === 'owns' && existing.includes(from));
    if (belongTogether && appOf.get(from) !== appOf.get(to)) add('split app', `${from} ${kind} ${to}`);
  }

  const owned = new Set(real.lines.flatMap(({ from, kind, to }) => (kind === 'owns' && appOf.has(from) ? to : [])));
  for (const { members, count, ports } of apps) {
    const tops = members.filter((id) => !owned.has(id) && !id.startsWith('Service '));
    const realCount = countOf(tops, real);
    if (realCount !== undefined && realCount !== count)
      add('wrong count', `${tops} has ${realCount}, but is drawn with ${count}`);
    const realPorts = real.services.flatMap(
      (service) => (members.includes(service.id) && service.ports?.split(',')) || [],
    );
    for (const port of ports)
      if (!realPorts.some((each) => Number.parseInt(each, 10) === port))
        add('wrong port', `${members[0]} has no port ${port}`);
  }

  const describe = ({ from, to }: LineClaim): string => `${from} routes ${appOf.get(to)?.members[0] ?? to}`;
  const realRoutes = real.lines.filter(({ kind }) => kind === 'routes');
  const statesOf = (lines: readonly LineClaim[]): readonly string[] =>
    lines.map((line) => {
      const isBroken = lines.some((other) => describe(other) === describe(line) && other.state === 'broken');
      return `${describe(line)}: ${isBroken ? 'broken' : line.state}`;
    });
  const drawnStates = statesOf(routes);
  const realStates = statesOf(realRoutes);
  for (const route of realStates) if (!drawnStates.includes(route)) add('missing route', route);
  for (const route of drawnStates) if (!realStates.includes(route)) add('extra route', route);
  return findings;
}

/** What kubectl's tables say of an app's workloads together. Undefined if one of them has no such numbers. */
function countOf(tops: readonly Id[], { pods, workloads }: Claims): string | undefined {
  const pod = pods.find(({ id }) => id === tops[0]);
  if (tops.length === 1 && pod !== undefined) return `${pod.ready} ${pod.status}`;
  if (tops.length === 1) {
    const { completions, ready, desired } = workloads.find(({ id }) => id === tops[0]) ?? {};
    return completions ?? (ready === undefined ? undefined : `${ready}/${desired}`);
  }

  let ready = 0;
  let desired = 0;
  for (const top of tops) {
    const workload = workloads.find(({ id }) => id === top);
    const own = pods.find(({ id }) => id === top);
    if (own === undefined && workload?.ready === undefined) return undefined;
    ready += workload?.ready ?? Number(own?.looksHealthy);
    desired += workload?.desired ?? 1;
  }
  return tops.length === 0 ? undefined : `${ready}/${desired}`;
}
