// What the images of courses are made of. `names` has spaces or line breaks between them.
import { serverText } from '../../base/index.ts';
import { type StopHandler, stopHandlerFile } from '../apps/stop-handlers.ts';
import type { ImageConfig, ImageSpec, Layer } from '../image.ts';
import { words } from '../../linux/lib/index.ts';
import { busyboxLayer, commandsIn, debianLayer } from './base-layers.ts';
import { nginxFamily } from './nginx.ts';

const tools = commandsIn('/usr/bin', ['curl', 'wget', 'nc']);

/** Debian with a few network tools. */
export function image(names: string, config: Partial<ImageConfig>, files: Layer = {}): ImageSpec {
  return { names: words(names), config, layers: [debianLayer, tools, files] };
}

/** An app of apps/course-apps.ts. */
export function app(names: string, name: string, port: number, files: Layer = {}, environment = {}): ImageSpec {
  const exposedPorts = port === 0 ? [] : [`${port}/tcp`];
  const config = { entrypoint: ['/course-app', name, `${port}`], exposedPorts, environment };
  return image(names, config, { '/course-app': { program: 'course-app' }, ...files });
}

/** An image of `course-app` whose original handles its stop signal. */
export function stops(handler: StopHandler, spec: ImageSpec): ImageSpec {
  const top = { ...spec.layers.at(-1), [stopHandlerFile]: handler };
  return { ...spec, layers: [...spec.layers.slice(0, -1), top] };
}

/** An app that gives the same answer to all paths. apps/template-page.ts says what the text may have. */
export const page = (names: string, port: number, text: string): ImageSpec =>
  app(names, 'page', port, { '/pages/index': text });

/** A busybox that runs a script. The container's arguments are $1 and so on. */
export function loop(names: string, commands: string, files: Layer = {}): ImageSpec {
  const config = { entrypoint: ['/bin/sh', '-c', commands, 'sh'] };
  return { names: words(names), config, layers: [busyboxLayer, files] };
}

/** An image whose program the lab does not have. With a port it answers there, and says the same. */
export function placeholder(names: string, what: string, more: string, port?: number): ImageSpec {
  const notice = serverText('This is a placeholder: the lab does not have {0}. {1}', what, more);
  return port === undefined
    ? loop(names, `trap exit TERM; echo "${notice}"; sleep infinity & wait`)
    : app(names, 'placeholder', port, { '/pages/index': `${notice}\n` });
}

/** An nginx with files of its own. */
export function site(names: string, pages: Readonly<Record<string, string>>): ImageSpec {
  const { config, layers } = nginxFamily.image({ version: '1.17.10', variant: 'alpine' });
  const files = Object.entries(pages).map(([name, text]) => [`/usr/share/nginx/html/${name}`, text]);
  return { names: words(names), config, layers: [...layers, Object.fromEntries(files)] };
}

/** The command with which a script says that it is not the original. */
export const ownVersion = `echo "This is the lab's own version of this image's app."`;

/** A page that says that it is not the original. */
export const heading = (text: string): string =>
  `<h1>${text}</h1>\n<p>This is the lab's own version of this image's page.</p>\n`;
