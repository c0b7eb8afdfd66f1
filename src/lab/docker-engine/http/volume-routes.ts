import { serverText } from '../../../base/index.ts';
import { refuse } from '../docker-error.ts';
import type { Engine } from '../engine.ts';
import { anonymousLabel, type NamedVolume } from '../named-volumes.ts';
import { mapOf, struct, text } from '../json-shapes.ts';
import type { ApiCall, Routes } from './api-call.ts';
import { filtersOf, fitsName, isYes, listFilter } from './list-filter.ts';

export const volumeRoutes: Routes = {
  'GET /volumes': (engine, call) => ({ Volumes: selected(engine, call).map(viewOf), Warnings: [] }),
  'GET /volumes/*': ({ volumes }, _, name) => viewOf(volumes.get(name)),
  async 'POST /volumes/create'({ volumes }, call) {
    const { Name, Driver, Labels } = await call.body(struct({ Name: text, Driver: text, Labels: mapOf(text) }));
    if (Driver !== '' && Driver !== 'local')
      refuse(404, serverText('plugin "{0}" not found. The lab has only local volumes', Driver));
    call.send(201, viewOf(await volumes.ensure(Name, Labels)));
  },
  async 'POST /volumes/prune'(engine, call) {
    const withNamed = filtersOf(call)['all']?.some(isYes) === true;
    const unused = selected(engine, call).filter(
      ({ Name, Labels }) => (withNamed || anonymousLabel in Labels) && engine.containers.withVolume(Name).length === 0,
    );
    let bytes = 0;
    for (const one of unused) {
      bytes += await engine.volumes.open(one.Name).then(
        ({ volume }) => volume.usedBytes,
        () => 0,
      );
      if (engine.containers.withVolume(one.Name).length === 0) await engine.volumes.remove(one);
    }
    return { VolumesDeleted: unused.map(({ Name }) => Name), SpaceReclaimed: bytes };
  },
  async 'DELETE /volumes/*'({ volumes, containers }, call, name) {
    const users = containers.withVolume(name).map(({ id }) => id);
    if (users.length > 0) refuse(409, `remove ${name}: volume is in use - [${users.join(', ')}]`);
    if (volumes.byName.has(name) || !call.flag('force')) await volumes.remove(volumes.get(name));
  },
};

const selected = ({ volumes, containers }: Engine, call: ApiCall) =>
  [...volumes.byName.values()].filter(
    listFilter<NamedVolume>(call, ({ Labels }) => Labels, {
      name: ({ Name }, value) => fitsName(value, Name),
      dangling: ({ Name }, value) => (containers.withVolume(Name).length === 0) === isYes(value),
      driver: (_, value) => value === 'local',
      all: () => true,
    }),
  );

const viewOf = ({ Name, CreatedAt, Labels }: NamedVolume) => ({
  CreatedAt,
  Driver: 'local',
  Labels,
  Mountpoint: '',
  Name,
  Options: null,
  Scope: 'local',
});
