import { createRealDisk } from '../../src/platform/real/disk.ts';

/** A process that takes a folder when it is told to, says whether it got it, and holds it until it is killed. */
process.once('message', (folder: string) => {
  createRealDisk(folder)
    .lock()
    .then(
      () => process.send?.('mine'),
      (error: Error) => process.send?.(error.message),
    );
});
process.once('disconnect', () => process.exit());
process.send?.('here');
