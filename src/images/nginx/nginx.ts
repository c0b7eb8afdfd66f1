import { messageOf, ownValue } from '../../base/index.ts';
import { DeviceFile, maySignal, type Process, unlessFileError } from '../../linux/kernel/index.ts';
import { defineCommand, doWork, flag, printText } from '../../linux/lib/index.ts';
import { type Config, defaultConfig, runsAsInImage } from './config.ts';
import { NginxConfigError, logWarnings } from './config-error.ts';
import { configPath, fromPrefix, nginxOptions, setNginxOptions, version } from './invocation.ts';
import { logError } from './logs.ts';
import { readConfig, runMaster } from './master.ts';
import { parseConfig } from './parse.ts';
import { createRuntimeFiles, readPidFile, writePidFile } from './runtime-files.ts';
import { refuseAsCalled } from '../refuse-as-called.ts';

/** The lab's HTTP server with nginx's configuration, pages and log format. */
export const nginx = defineCommand({
  summary: 'Serve files and proxy requests, as nginx.conf says',
  helpFlags: '-h -?',
  refuse: refuseAsCalled,
  flags: {
    showsVersion: flag.boolean('-v -V', 'Show the version'),
    tests: flag.boolean('-t', 'Only check the configuration'),
    dumps: flag.boolean('-T', 'Check the configuration, and print its files'),
    isQuiet: flag.boolean('-q', 'Do not say that a check has passed'),
    signal: flag.text('-s SIGNAL', 'Tell the running server to reload, reopen, quit or stop'),
    configFile: flag.text('-c FILE', 'Read this file instead of /etc/nginx/nginx.conf'),
    directives: flag.text('-g DIRECTIVES', "Add top-level directives, such as 'daemon off;'"),
    errorLog: flag.text('-e FILE', 'The error log, unless the configuration names one'),
    prefix: flag.text('-p DIRECTORY', 'Where relative paths start'),
  },
  run(process, { showsVersion, tests, dumps, isQuiet, signal, configFile, directives, errorLog, prefix }) {
    setNginxOptions(process, { configFile, directives, errorLog, prefix });
    const isTest = tests || dumps;
    if (showsVersion) return process.complain(`nginx version: nginx/${version(process)}`, 0);
    const fail = (error: unknown) => reportFailure(process, isTest, error);
    if (isTest) return testConfig(process, isQuiet, dumps).catch(fail);
    if (signal !== undefined) return sendToMaster(process, signal).catch(fail);
    try {
      return runsAsInImage(process) ? runMaster(process, defaultConfig) : start(process).catch(fail);
    } catch (error) {
      return fail(error);
    }
  },
});

async function reportFailure(process: Process, isTest: boolean, error: unknown): Promise<number> {
  if (!(error instanceof NginxConfigError)) throw error;
  const log = nginxOptions(process).errorLog ?? 'stderr';
  if (log !== 'stderr') logError(process, { errorLog: fromPrefix(process, log) }, error.level, error.message);
  await process.complain(`nginx: [${error.level}] ${error.message}`);
  return isTest ? process.complain(`nginx: configuration file ${configPath(process)} test failed`) : 1;
}

async function readAndWarn(process: Process): Promise<Config> {
  const config = await readConfig(process);
  logWarnings(process, config.warnings, (text) => process.post(2, `nginx: [warn] ${text}\n`));
  return config;
}

async function start(process: Process): Promise<number> {
  const config = await readAndWarn(process);
  if (config.isDaemon) return startDaemon(process, config);
  runMaster(process, config);
  return process.block(process.exited);
}

/** The master gets a process group of its own. It keeps only the descriptors that its logs lead to. */
function startDaemon(process: Process, config: Config): number {
  const { system, args, environment, workingFolder } = process;
  const master = system.createProcess({ args, environment, workingFolder, files: process.inheritFiles() });
  setNginxOptions(master, nginxOptions(process));
  const devices = [config.errorLog, ...config.runtime.logs].map((path) => {
    const node = unlessFileError(() => system.files.find(path))?.node;
    return node?.kind === 'device' ? node.device : path;
  });
  for (const [descriptor, device] of ['stdin', 'stdout', 'stderr'].entries())
    if (!devices.includes(device)) master.setFile(descriptor, new DeviceFile());
  try {
    runMaster(master, config);
  } catch (error) {
    master.finish(1);
    throw error;
  }
  return 0;
}

async function sendToMaster(process: Process, command: string): Promise<number> {
  const signals = { reload: ['HUP', 1], quit: ['QUIT', 3], reopen: ['USR1', 10], stop: ['TERM', 15] } as const;
  const [signal, number] = ownValue<(typeof signals)[keyof typeof signals]>(signals, command) ?? [];
  if (signal === undefined) return process.complain(`nginx: invalid option: "-s ${command}"`);
  const { runtime } = await readAndWarn(process);
  let pid: number;
  try {
    pid = readPidFile(process, runtime);
  } catch (error) {
    throw new NginxConfigError(messageOf(error), 'error');
  }
  const master = process.system.process(pid);
  if (master === undefined || !maySignal(process.system.spec.user, master.system.spec.user)) {
    const why = master === undefined ? '3: No such process' : '1: Operation not permitted';
    throw new NginxConfigError(`kill(${pid}, ${number}) failed (${why})`, 'alert');
  }
  logError(process, { errorLog: 'stderr' }, 'notice', 'signal process started');
  master.signal(signal);
  return 0;
}

async function testConfig(process: Process, isQuiet: boolean, dumps: boolean): Promise<number> {
  const { runtime } = await readAndWarn(process);
  const path = configPath(process);
  if (!isQuiet) await process.complain(`nginx: the configuration file ${path} syntax is ok`);
  writePidFile(process, runtime);
  createRuntimeFiles(process, runtime);
  if (!isQuiet) await process.complain(`nginx: configuration file ${path} test is successful`);
  const texts = new Map<string, string>();
  if (dumps) await doWork(process, parseConfig(process, texts));
  for (const [file, text] of texts) await printText(process, `# configuration file ${file}:\n${text}\n`);
  return 0;
}
