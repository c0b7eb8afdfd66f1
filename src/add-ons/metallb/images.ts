import { handovers } from '../../base/index.ts';
import { alpineLayer, commandsIn, script } from '../../images/catalog/index.ts';
import { placeholderLayer, placeholderScript } from '../shared/placeholder-script.ts';
import type { AddOnImage, LayerEntry } from '../../images/index.ts';

const noBgp = 'The lab has no router to speak BGP with.';
const noArp = 'The lab itself routes the addresses of the pools that have an L2Advertisement.';

/** A placeholder that answers probes at the port of a flag, and at `morePorts`. */
function placeholderAtFlag(notice: string, flag: string, defaultPort: number, morePorts = ''): LayerEntry {
  return script(`port=${defaultPort}
for word in "$@"; do case $word in --${flag}=*) port=\${word#*=} ;; esac; done
exec /usr/bin/add-on-placeholder "This is a placeholder for ${notice}" "$port" ${morePorts}`);
}

/** MetalLB's controller, and placeholders for its speaker and for FRR. */
export const metalLbImages: readonly AddOnImage[] = [
  {
    repositories: handovers.metalLb.repositories.join(' '),
    newest: 'v0.15.3',
    image: () => ({
      config: { entrypoint: ['/controller'], user: '65534' },
      layers: [{ '/controller': { program: 'metallb-controller' } }],
    }),
  },
  {
    repositories: 'quay.io/metallb/speaker',
    newest: 'v0.15.3',
    image: () => ({
      config: { entrypoint: ['/speaker'] },
      layers: [
        alpineLayer,
        placeholderLayer,
        {
          '/speaker': placeholderAtFlag(`MetalLB's speaker. ${noArp}`, 'port', 7472, '17472'),
          // Init containers copy these two into FRR's containers.
          '/frr-reloader.sh': placeholderScript("FRR's reloader", noBgp),
          '/frr-metrics': placeholderAtFlag(`FRR's metrics. ${noBgp}`, 'metrics-port', 7473),
          '/cp-tool': script('exec cp "$@"'),
        },
      ],
    }),
  },
  {
    repositories: 'quay.io/frrouting/frr frrouting/frr',
    newest: '9.1.0',
    image: () => ({
      config: { command: ['/usr/lib/frr/docker-start'] },
      layers: [
        alpineLayer,
        placeholderLayer,
        commandsIn('/sbin', ['tini']),
        {
          '/etc/frr/': '',
          // The chart's command waits for this log, and follows it.
          '/usr/lib/frr/docker-start': script('touch /etc/frr/frr.log\nexec /usr/lib/frr/watchfrr'),
          '/usr/lib/frr/watchfrr': placeholderScript('FRR', noBgp),
        },
      ],
    }),
  },
];
