import { runCached } from '../../src/lab/cli/run-cached.ts';

/*
 * launch <program> <cache folder> …: runs a bundled program, ours or webernetes', in the same way as `drydock up`
 * starts a cluster. The first run creates the cache; the benchmark does not count it.
 */
const [program = '', cacheFolder = ''] = process.argv.splice(2, 2);
const { isCached, save } = runCached(program, cacheFolder);
if (!isCached) process.once('exit', save);
