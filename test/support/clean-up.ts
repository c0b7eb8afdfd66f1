const pending: (() => unknown)[] = [];

/** Registers work for the end of the test file, after its own hooks. What was registered last runs first. */
export function onFileFinished(work: () => unknown): void {
  pending.push(work);
}

/** Runs all registered work, also if some of it fails. */
export async function cleanUp(): Promise<void> {
  const work = pending.pop();
  if (work === undefined) return;
  try {
    await work();
  } finally {
    await cleanUp();
  }
}
