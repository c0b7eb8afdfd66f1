// Preloaded into a lab. Each kind of call on each file below BUSY_FOLDER fails once with EBUSY, and is noted in BUSY_LOG.
const fs = require('node:fs');

const log = fs.openSync(process.env.BUSY_LOG, 'w');
const { writeSync } = fs;
const seen = new Set();
const openFiles = new Map();

function failOnce(call, file) {
  const key = `${call} ${file}`.replace(/[\da-f-]{36}/, 'UUID');
  if (!String(file).startsWith(process.env.BUSY_FOLDER) || seen.has(key)) return;
  seen.add(key);
  writeSync(log, `${key}\n`);
  throw Object.assign(new Error(`EBUSY: resource busy or locked, ${key}`), { code: 'EBUSY' });
}

function patch(object, name, fileOf = (first) => first) {
  const real = object[name].bind(object);
  const call = (...args) => {
    failOnce(name, fileOf(args[0]));
    return real(...args);
  };
  object[name] = Object.assign(name.endsWith('Sync') ? call : async (...args) => call(...args), object[name]);
}

const calls =
  'access appendFile chmod copyFile lstat mkdir mkdtemp open readdir readFile realpath rename rm stat unlink writeFile';
for (const name of calls.split(' ')) {
  patch(fs.promises, name);
  patch(fs, `${name}Sync`);
}
patch(fs, 'writeSync', (descriptor) => openFiles.get(descriptor));
const { open } = fs.promises;
fs.promises.open = async (file, ...args) => {
  const handle = await open(file, ...args);
  const { fd } = handle;
  openFiles.set(fd, file);
  handle.once('close', () => openFiles.delete(fd));
  for (const name of ['read', 'write', 'writeFile', 'stat', 'sync', 'datasync']) patch(handle, name, () => file);
  return handle;
};
