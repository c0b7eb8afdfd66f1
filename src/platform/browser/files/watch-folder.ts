import { EventEmitter } from '../node/events.ts';
import { realpathSync } from './path-calls.ts';
import { onFileChanges } from './tab-files.ts';

/** `fs.watch` of a folder, as on Linux without `recursive`. */
export function watch(
  folder: string,
  { recursive }: { readonly recursive?: boolean },
  listener: (type: 'rename' | 'change', name: string) => void,
): EventEmitter & { close(): void } {
  if (recursive) throw new TypeError('The feature watch recursively is unavailable on the current platform');
  const start = `${realpathSync(folder)}/`.replace('//', '/');
  const subscription = onFileChanges((changes) => {
    for (const { path } of changes) {
      const name = path.slice(start.length);
      // The feed does not tell a write from a replacement.
      if (path.startsWith(start) && !name.includes('/')) listener('rename', name);
    }
  });
  return Object.assign(new EventEmitter(), { close: () => subscription.dispose() });
}
