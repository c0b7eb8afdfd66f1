/**
 * Ends this process when it grows too large. A small download can inflate to gigabytes of buffers. The limit of the
 * heap does not count them, and the main thread is too busy to look.
 */
export function limitMemory(residentBytesMax: number): void {
  const { Worker } = process.getBuiltinModule('node:worker_threads');
  const check = `process.memoryUsage.rss() > ${residentBytesMax} && process.kill(process.pid, 'SIGKILL')`;
  new Worker(`setInterval(() => ${check}, 50)`, { eval: true }).unref();
}
