import { alpineLayer, commandsIn, script } from '../../images/catalog/index.ts';
import type { AddOnImage } from '../../images/index.ts';

const writableFolder = { owner: 472, group: 0, mode: 0o777 };

/** Grafana, in its three editions. */
export const grafanaImages: readonly AddOnImage[] = [
  {
    repositories: 'grafana/grafana grafana/grafana-oss grafana/grafana-enterprise',
    newest: '12.3.1',
    image: (tag) => ({
      config: { entrypoint: ['/run.sh'], user: '472', workingFolder: '/usr/share/grafana', exposedPorts: ['3000/tcp'] },
      layers: [
        alpineLayer,
        {
          ...commandsIn('/usr/bin', ['grafana', 'curl']),
          '/run.sh': { program: 'grafana' },
          '/usr/bin/grafana-server': { program: 'grafana' },
          '/usr/bin/grafana-cli': script('exec grafana cli'),
          '/usr/share/grafana/VERSION': tag,
          '/etc/grafana/grafana.ini': '',
          '/etc/grafana/provisioning/dashboards/': writableFolder,
          '/etc/grafana/provisioning/datasources/': writableFolder,
          '/var/lib/grafana/': writableFolder,
        },
      ],
    }),
  },
];
