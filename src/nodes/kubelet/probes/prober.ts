import { type Disposable, DisposableStore } from '../../../base/index.ts';
import type { Probe } from '../../../kubernetes/api/index.ts';
import type { ProbeKind } from '../pod/effects.ts';
import { ProbeResults, probeTitles } from './probe-results.ts';
import { type ProbeTarget, type ProbeTools, runProbe } from './run-probe.ts';

export interface ProberOptions {
  readonly target: ProbeTarget;
  readonly tools: ProbeTools;
  readonly onResult: (kind: ProbeKind, success: boolean) => void;
  readonly onUnhealthy: (kind: ProbeKind, message: string) => void;
  readonly onWarning: (message: string) => void;
}

/** How often a probe has had each result. */
export interface ProbeCounts {
  successful: number;
  failed: number;
}

/** The running probes of a container. */
export interface Prober extends Disposable {
  readonly counts: Readonly<Partial<Record<ProbeKind, ProbeCounts>>>;
}

/**
 * Runs the probes of one run of a container until it is disposed: the startup probe first, the others once it has
 * succeeded. Kubernetes: kubelet/prober, Manager and worker.
 */
export function startProber({ target, tools, onResult, onUnhealthy, onWarning }: ProberOptions): Prober {
  const store = new DisposableStore();
  const { startupProbe, livenessProbe, readinessProbe } = target.container;
  const counts: Partial<Record<ProbeKind, ProbeCounts>> = {};
  const startedMs = tools.clock.elapsedMs();

  const run = (kind: ProbeKind, probe: Probe, onOver?: () => void) => {
    const results = new ProbeResults(kind, probe);
    const periodMs = (probe.periodSeconds ?? 10) * 1_000;
    let timer: Disposable | undefined;
    store.add({ dispose: () => timer?.dispose() });
    const runAt = (atMs: number) => {
      timer = tools.clock.schedule(Math.max(0, atMs - tools.clock.elapsedMs()), () => void once());
    };
    const once = async () => {
      const begunMs = tools.clock.elapsedMs();
      const outcome = await runProbe(probe, (probe.timeoutSeconds ?? 1) * 1_000, target, tools);
      if (store.isDisposed) return;
      if (outcome.result === 'warning') onWarning(`${probeTitles[kind]} probe warning: ${outcome.output}`);
      counts[kind] ??= { successful: 0, failed: 0 };
      counts[kind][outcome.result === 'success' || outcome.result === 'warning' ? 'successful' : 'failed']++;
      const verdict = results.count(outcome);
      if (verdict.unhealthy !== undefined) onUnhealthy(kind, verdict.unhealthy);
      if (!verdict.isOver) runAt(begunMs + periodMs);
      if (verdict.result !== undefined) onResult(kind, verdict.result);
      if (verdict.isOver && verdict.result === true) onOver?.();
    };
    runAt(startedMs + (probe.initialDelaySeconds ?? 0) * 1_000);
  };
  const runOthers = () => {
    if (store.isDisposed) return;
    if (livenessProbe !== undefined) run('liveness', livenessProbe);
    if (readinessProbe !== undefined) run('readiness', readinessProbe);
  };
  if (startupProbe !== undefined) run('startup', startupProbe, runOthers);
  else runOthers();
  return { counts, dispose: () => store.dispose() };
}
