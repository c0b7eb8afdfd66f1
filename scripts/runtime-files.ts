// runtime-files postgres|python FOLDER: fills a folder with what that runtime reads. The first time, this runs
// WebAssembly for seconds, so the build gives it a process of its own.
import { copyPostgresFiles } from './postgres-files.ts';
import { copyPythonFiles } from './python/python-files.ts';

const [runtime, folder = ''] = process.argv.slice(2);
await (runtime === 'python' ? copyPythonFiles : copyPostgresFiles)(folder);
