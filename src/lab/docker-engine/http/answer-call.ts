import { messageOf, RegexError, serverText } from '../../../base/index.ts';
import { DockerfileError, ImageError } from '../../../formats/index.ts';
import { FileError } from '../../../linux/kernel/index.ts';
import { CommandFailed, DockerError, refuse } from '../docker-error.ts';
import type { Engine } from '../engine.ts';
import type { ApiCall } from './api-call.ts';
import { buildRoutes } from './build-routes.ts';
import { containerFileRoutes } from './container-file-routes.ts';
import { containerRoutes } from './container-routes.ts';
import { imageArchiveRoutes } from './image-archive-routes.ts';
import { imageRoutes } from './image-routes.ts';
import { networkRoutes } from './network-routes.ts';
import { nodeImageRoutes } from './node-image-routes.ts';
import { registryError, registryRoutes } from './registry-routes.ts';
import { runBuildRoutes } from './run-build-routes.ts';
import { streamRoutes } from './stream-routes.ts';
import { minorVersions, systemRoutes } from './system-routes.ts';
import { volumeRoutes } from './volume-routes.ts';

const pathLengthMax = 1024;

const routes = [
  systemRoutes,
  containerRoutes,
  containerFileRoutes,
  streamRoutes,
  imageRoutes,
  buildRoutes,
  imageArchiveRoutes,
  nodeImageRoutes,
  runBuildRoutes,
  networkRoutes,
  volumeRoutes,
  registryRoutes,
]
  .flatMap((table) => Object.entries(table))
  .map(([line, handle]) => ({ pattern: new RegExp(`^${line.replaceAll('*', '(.+)')}$`), handle }));

/** Answers one request. Never rejects. */
export async function answerCall(open: () => Promise<Engine>, call: ApiCall): Promise<void> {
  const { request, response, path } = call;
  response.setHeader('Api-Version', `1.${minorVersions.max}`).setHeader('Ostype', 'linux');
  try {
    checkVersion(call.version);
    const line = `${request.method} ${path.slice(0, pathLengthMax)}`;
    const { pattern, handle } =
      routes.find((route) => route.pattern.test(line)) ??
      refuse(404, serverText("the lab's Docker does not have {0}", line));
    const [name = '', part = ''] = pattern.exec(line)?.slice(1).map(decodeURIComponent) ?? [];
    const body = await handle(await open(), call, name, part);
    if (call.writer === undefined && !response.headersSent) call.send(body === undefined ? 204 : 200, body);
  } catch (error) {
    const isInvalid = [DockerfileError, ImageError, FileError, RegexError, URIError].some(
      (kind) => error instanceof kind,
    );
    const status = error instanceof DockerError ? error.status : isInvalid ? 400 : 500;
    const message = messageOf(error).replace(/^couldn't parse image name .*?": (?=invalid)/, '');
    const code = error instanceof CommandFailed ? error.exitCode : undefined;
    request.resume();
    if (call.writer === undefined && !response.headersSent)
      call.send(status, path.startsWith('/v2/') ? registryError(path, status, message) : { message });
    else if (response.getHeader('Content-Type') !== 'application/json') request.socket.destroy();
    else await call.progress({ errorDetail: { code, message }, error: message }).catch(() => undefined);
  }
  call.writer?.end();
}

function checkVersion(version = `1.${minorVersions.max}`): void {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  if (major > 1 || minor > minorVersions.max)
    refuse(400, `client version ${version} is too new. Maximum supported API version is 1.${minorVersions.max}`);
  if (major < 1 || minor < minorVersions.min)
    refuse(
      400,
      `client version ${version} is too old. Minimum supported API version is 1.${minorVersions.min}, please upgrade your client to a newer version`,
    );
}
