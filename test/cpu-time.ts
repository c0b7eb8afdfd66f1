import { createHistogram, type Histogram } from 'node:perf_hooks';

/** Time that this thread has computed, in ms; where Node.js does not tell, the time that has passed. */
export function computedMs(): number {
  if (typeof process.threadCpuUsage !== 'function') return performance.now();
  process.cpuUsage(); // makes Linux update its count, which is otherwise up to 4 ms old
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1000;
}

/**
 * Like monitorEventLoopDelay, but counts only what this thread computes, so a busy machine adds nothing. The result stops
 * it and returns the delays, in microseconds.
 */
export function monitorCpuDelay(): () => Histogram {
  const histogram = createHistogram();
  let beforeMs = computedMs();
  const record = (): void => {
    const nowMs = computedMs();
    histogram.record(Math.max(1, Math.round((nowMs - beforeMs) * 1000)));
    beforeMs = nowMs;
  };
  const timer = setInterval(record, 1).unref();
  return () => {
    clearInterval(timer);
    record();
    return histogram;
  };
}
