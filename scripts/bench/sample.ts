/** The result of one run: wall-clock time and CPU time from the request until the goal is reached, in milliseconds. */
export interface Sample {
  readonly wallMs: number;
  readonly cpuMs: number;
  /** The living objects at the end, and the most memory that the process has had. */
  readonly heapBytes?: number;
  readonly peakBytes?: number;
}

/** The task of one run: start nodes. If pods is not 0: measure how long a Deployment with this many pods takes. */
export interface Scenario {
  readonly nodes: number;
  readonly pods: number;
}

/** Starts a stopwatch. Call the result to stop it. */
export function startStopwatch(): () => Sample {
  const wall = performance.now();
  const cpu = process.cpuUsage();
  return () => {
    const { user, system } = process.cpuUsage(cpu);
    return { wallMs: performance.now() - wall, cpuMs: (user + system) / 1000 };
  };
}

/** The scenario on the command line: `<nodes> <pods>`. */
export function readScenario(): Scenario {
  return { nodes: Number(process.argv[2]), pods: Number(process.argv[3]) };
}

/** A Deployment whose pods do nothing but run. */
export function pauseDeployment(pods: number, image: string, app = 'web') {
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: app, namespace: 'default' },
    spec: {
      replicas: pods,
      selector: { matchLabels: { app } },
      template: { metadata: { labels: { app } }, spec: { containers: [{ name: 'pause', image }] } },
    },
  };
}

/** Prints the sample as the program's only line, and ends it. */
export function report(sample: Sample): void {
  process.stdout.write(`${JSON.stringify(sample)}\n`, () => process.exit(0));
}
