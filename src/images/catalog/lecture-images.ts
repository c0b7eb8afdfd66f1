// The small apps of two Korean lecture series. Names, ports, folders and variables are the originals'; the programs and
// pages are ours.
import type { ImageSpec } from '../image.ts';
import { words } from '../../linux/lib/index.ts';
import { alpineLayer, script } from './base-layers.ts';
import { app, heading, image, ownVersion, page, site, stops } from './course-parts.ts';

/** The workshop installs its tools with apk. */
function onAlpine(spec: ImageSpec): ImageSpec {
  return { ...spec, layers: [alpineLayer, ...spec.layers.slice(-1)] };
}

/** A part of the workshop's guestbook. It answers on the port in PORT. */
const guestbookPart = (part: string) =>
  image(
    `subicura/guestbook-${part}`,
    { command: ['/bin/sh', '-c', 'exec /course-app placeholder "$PORT"'], environment: { PORT: '8000' } },
    {
      '/course-app': { program: 'course-app' },
      '/pages/index': `This is a placeholder: the lab does not have the guestbook's ${part}. The guestbook needs MongoDB.\n`,
    },
  );

/**
 * A sidecar that writes what `command` prints to the index.html of a folder, again and again. It pauses for the seconds
 * of its argument, or else of INTERVAL.
 */
function pageWriter(names: string, folder: string, command: string, environment = {}): ImageSpec {
  return {
    names: words(names),
    config: { entrypoint: ['/bin/write-page'], environment: { INTERVAL: '5', ...environment } },
    layers: [
      alpineLayer,
      {
        [`${folder}/`]: '',
        '/bin/fortune': { program: 'fortune' },
        '/bin/write-page': script(`${ownVersion}
seconds=\${1:-$INTERVAL}
echo "It writes ${folder}/index.html every $seconds seconds."
while { ${command}; } > ${folder}/index.html; do sleep "$seconds" || sleep 5; done`),
      },
    ],
  };
}

const plainSite = (name: string) => site(`smlinux/${name}`, { 'index.html': heading(`smlinux/${name}`) });

export const lectureImages: readonly ImageSpec[] = [
  // subicura/workshop-k8s-basic
  ...['1', '2'].map((tag) =>
    onAlpine(stops('clean', page(`subicura/whoami:${tag}`, 4567, `{hostname} (version ${tag})\n`))),
  ),
  onAlpine(stops('clean', app('subicura/whoami-redis:1', 'counter', 4567))),
  onAlpine(stops('clean', page('subicura/docker-workshop-app:1', 4567, '{hostname}\n'))),
  guestbookPart('frontend'),
  guestbookPart('backend'),

  // 237summit/Getting-Start-Kubernetes and 237summit/k8s_core_labs. smlinux/vish-stress is in demo.ts.
  page('smlinux/appjs', 8080, 'Container Hostname: {hostname}\n'),
  page('smlinux/hellojs', 8080, 'Hello from {hostname}\n'),
  ...['v1', 'v2', 'v3', 'v4'].map((tag) => page(`smlinux/app:${tag}`, 8080, `Version ${tag}, in the pod {hostname}\n`)),
  page('smlinux/pay', 8080, 'Payment page, in the pod {hostname}\n'),
  app('smlinux/unhealthy', 'unhealthy', 8080, { '/pages/index': 'Container Hostname: {hostname}\n' }),
  app('smlinux/app-store smlinux/app-pet', 'kubia-pet', 8080, { '/var/data/': '' }),
  stops('clean', app('smlinux/hpa-example', 'hpa-example', 80)),
  ...['marvel', 'marvel-collection', 'thor'].map(plainSite),
  pageWriter('smlinux/genid:env', '/webdata', 'echo "Made-up ID: $RANDOM"; echo "OPTION: $OPTION"', {
    OPTION: 'stone',
  }),
  pageWriter('smlinux/cowsay:env smlinux/cowsay:args smlinux/cowsay-web', '/webdata', 'date; fortune'),
  pageWriter('smlinux/fortune:env smlinux/fortune:args', '/var/htdocs', 'fortune'),
];
