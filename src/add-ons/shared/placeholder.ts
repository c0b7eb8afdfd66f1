import type { Program } from '../../linux/kernel/index.ts';
import { listenHttp, pause, text } from '../../images/apps/index.ts';

/** `add-on-placeholder NOTICE [once | PORT…]`: prints the notice, and answers with it on each port. */
export const addOnPlaceholder: Program = (process) => {
  const [, notice = '', ...ports] = process.args;
  if (ports.includes('once')) return process.print(`${notice}\n`).then(() => 0);
  process.post(1, `${notice}\n`);
  for (const port of ports) {
    // As a comment, the notice is also a valid page of metrics.
    const result = listenHttp(process, Number(port), ({ path }) =>
      text(`${path === '/metrics' ? '# ' : ''}${notice}\n`),
    );
    if (result !== 'resident') return result;
  }
  return pause(process);
};
