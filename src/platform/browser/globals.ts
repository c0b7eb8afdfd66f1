/** Node.js' globals. The web build imports them into every file that names one, and leaves the browser's own as they are. */

export { Buffer } from './node/buffer.ts';
export { process } from './node/process.ts';
export { clearImmediate, clearInterval, clearTimeout, setImmediate, setInterval, setTimeout } from './node/timers.ts';
