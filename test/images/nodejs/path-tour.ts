/** An app that prints each path that Node.js shows it, and uses them again. `pathTourScript` runs in its folder. */
export const pathTourFiles: Readonly<Record<string, string>> = {
  'package.json': '{"name": "tour", "exports": "./b.js", "imports": {"#b": "./b.js"}}',
  'a.js': `#!/usr/bin/env node
// The directive must stay in effect.
'use strict';
const path = require('path'), process = require('process'), show = (...all) => console.log(JSON.stringify(all).replace(/\\//g, '|'));
show(__dirname, __filename, process.argv[1], require.main.filename, module.path, module.paths[0], (function () { return this; })());
show(path.resolve('up/a.txt').startsWith(__dirname), require.resolve('./b'), require.resolve('pkg'), require('pkg'));
show(require(path.join(__dirname, 'b')) === require('#b'), require('tour') === require('./b'), Object.keys(require.cache));
const first = require('./b');
delete require.cache[require.resolve('./b')];
show(require('./b') === first, require.cache[__filename] === module, first.stack);
try { require('./none'); } catch (error) { show(error.message, error.requireStack); }
try { path.join(1); } catch (error) { show(error.stack.split(':')[0]); }`,
  'b.js': "exports.stack = new Error(__dirname).stack.split('\\n').slice(0, 2); // import.meta",
  'c.mjs': `import b from './b.js';
import { createRequire } from 'node:module';
import { fileURLToPath, pathToFileURL } from 'node:url';
const show = (...all) => console.log(JSON.stringify(all).replace(/\\//g, '|')), require = createRequire(import.meta.url);
show(import.meta.url, import.meta.dirname, import.meta.filename, import.meta.resolve('pkg'), require.resolve('#b'));
show(import.meta.url === pathToFileURL(process.argv[1]).href, fileURLToPath(import.meta.url), require('./b') === b);
show((await import(new URL('d.js', import.meta.url))).here, (await import(import.meta.dirname + '/b.js')).default === b);
await import('./none.mjs').catch((error) => show(error.message));`,
  'd.js': "const __dirname = new URL('.', import.meta.url).pathname; export const here = __dirname;",
  'e.js': "import(require('url').pathToFileURL(__dirname + '/f.mjs')).then(({ f }) => console.log(f));",
  'f.mjs': 'export const f = 6;',
  'g.js': 'console.log(require("./d.js").here.replace(/\\//g, "|")); __dirname.is.missing;',
  'node_modules/pkg/index.js': 'module.exports = [__dirname, module.id];',
};

export const pathTourScript =
  'node a.js; node c.mjs 2>/dev/null; node e.js; node g.js 2>&1 | grep -A2 "g.js:1" | grep -v node:';
