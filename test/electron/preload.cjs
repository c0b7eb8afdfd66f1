/**
 * Does to a Node.js process what Electron does before it runs a script with ELECTRON_RUN_AS_NODE.
 * Electron: shell/common/node_bindings.cc (OnNodePreload), lib/node/init.ts and lib/node/asar-fs-wrapper.ts.
 */
const childProcess = require('node:child_process');
const path = require('node:path');

const executable = path.join(__dirname, 'code');
const defineReadOnly = (object, name, value) =>
  Object.defineProperty(object, name, { value, writable: false, enumerable: true, configurable: true });

process.execPath = executable;
process.argv[0] = executable;
process.execArgv = process.execArgv.filter((flag) => !flag.endsWith(__filename));
defineReadOnly(process.versions, 'electron', '0.0.0');
defineReadOnly(process.versions, 'chrome', '0.0.0.0');
defineReadOnly(process, 'resourcesPath', path.join(__dirname, 'resources'));
defineReadOnly(process, 'helperExecPath', executable);

try {
  process._linkedBinding('electron_common_asar');
} catch (error) {
  // Node.js lacks this binding. Any other error, such as a refusal by the permission model, would end Electron too.
  if (error.code !== 'ERR_INVALID_MODULE') throw error;
}

// As on macOS, fork starts the helper executable.
const { fork } = childProcess;
childProcess.fork = (file, ...rest) => {
  const [args = [], options = {}] = rest[0] === undefined || Array.isArray(rest[0]) ? rest : [[], rest[0]];
  const env = { ...(options.env ?? process.env), ELECTRON_RUN_AS_NODE: '1' };
  return fork(file, args, { ...options, env, execPath: options.execPath ?? process.helperExecPath });
};

// BoringSSL names the reason of an error in capitals.
const { Socket } = require('node:net');
const { emit } = Socket.prototype;
Socket.prototype.emit = function (event, ...args) {
  const [error] = args;
  const reason = event === 'error' ? /SSL routines:[^:]*:([a-z][^:]*)/.exec(error.message) : null;
  if (reason !== null) {
    const capitals = reason[1].toUpperCase().replaceAll(' ', '_');
    error.message = error.message.replace(reason[0], `SSL routines:OPENSSL_internal:${capitals}`);
    if ('reason' in error) error.reason = capitals;
  }
  return emit.call(this, event, ...args);
};
