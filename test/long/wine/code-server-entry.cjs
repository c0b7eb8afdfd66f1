// Starts code-server in one process. Its own entry starts a second one, and gives up if that needs ten seconds to load.
const { parse, readConfigFile, setDefaults } = require('./out/node/cli');
const { runCodeCli, runCodeServer, shouldSpawnCliProcess } = require('./out/node/main');

async function main() {
  const flags = parse(process.argv.slice(2));
  const args = await setDefaults(flags, await readConfigFile(flags.config));
  await (shouldSpawnCliProcess(args) ? runCodeCli(args) : runCodeServer(args));
}

void main();
