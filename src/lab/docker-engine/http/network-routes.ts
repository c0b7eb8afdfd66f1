import { serverText } from '../../../base/index.ts';
import { type Bridge, gatewayOf, predefined, prefixLengthOf } from '../bridge-networks.ts';
import { refuse } from '../docker-error.ts';
import type { Engine } from '../engine.ts';
import { endpointConfig } from '../run-config.ts';
import { flag, listOf, mapOf, struct, text } from '../json-shapes.ts';
import type { ApiCall, Routes } from './api-call.ts';
import { fitsName, listFilter, untilMsOf } from './list-filter.ts';

export const networkRoutes: Routes = {
  'GET /networks': (engine, call) => selected(engine, call).map((bridge) => viewOf(engine, bridge)),
  'GET /networks/*': (engine, _, name) => viewOf(engine, engine.bridges.get(name)),
  async 'POST /networks/create'({ bridges }, call) {
    const { Name, Driver, Internal, Labels, IPAM } = await call.body(
      struct({
        Name: text,
        Driver: text,
        Internal: flag,
        Labels: mapOf(text),
        IPAM: struct({ Config: listOf(struct({ Subnet: text })) }),
      }),
    );
    if (Driver !== '' && Driver !== 'bridge')
      refuse(404, serverText('plugin "{0}" not found. The lab has only bridge networks', Driver));
    const { Id } = await bridges.create(Name, Labels, 'bridge', IPAM.Config[0]?.Subnet, Internal);
    call.send(201, { Id, Warning: IPAM.Config.length > 1 ? serverText('The lab uses only the first subnet.') : '' });
  },
  async 'POST /networks/prune'(engine, call) {
    const { bridges } = engine;
    const unused = selected(engine, call).filter(
      ({ Name }) => !predefined.has(Name) && bridges.endpointsIn(Name).length === 0,
    );
    for (const bridge of unused) await bridges.delete(bridge);
    return { NetworksDeleted: unused.map(({ Name }) => Name) };
  },
  'POST /networks/*/connect': (engine, call, name) => setMember(engine, call, name, true),
  'POST /networks/*/disconnect': (engine, call, name) => setMember(engine, call, name, false),
  'DELETE /networks/*': ({ bridges }, _, name) => bridges.delete(bridges.get(name)),
};

const selected = ({ bridges, around }: Engine, call: ApiCall) =>
  [...bridges.byId.values()].filter(
    listFilter<Bridge>(call, ({ Labels }) => Labels, {
      name: ({ Name }, value) => fitsName(value, Name),
      id: ({ Id }, value) => Id.startsWith(value),
      until: ({ Created }, value) => Date.parse(Created) < untilMsOf(value, around.world.clock.nowMs()),
      driver: ({ Driver }, value) => Driver === value,
      type: ({ Name }, value) => predefined.has(Name) === (value === 'builtin'),
    }),
  );

function viewOf({ bridges, containers }: Engine, bridge: Bridge): object {
  const { subnet, ...facts } = bridge;
  const members = bridges
    .endpointsIn(bridge.Name)
    .map(({ id, ip }) => [
      id,
      { Name: containers.get(id).record.name, IPv4Address: `${ip}/${prefixLengthOf(subnet)}` },
    ]);
  const Config = subnet === '' ? [] : [{ Subnet: subnet, Gateway: gatewayOf(bridge) }];
  return {
    ...facts,
    Internal: bridge.Internal === true,
    Scope: 'local',
    IPAM: { Driver: 'default', Config },
    Containers: Object.fromEntries(members),
    Options: {},
  };
}

async function setMember(
  { bridges, containers }: Engine,
  call: ApiCall,
  network: string,
  isMember: boolean,
): Promise<void> {
  const { Container, EndpointConfig } = await call.body(struct({ Container: text, EndpointConfig: endpointConfig }));
  const { Name } = bridges.get(network);
  const container = containers.get(Container);
  const { record } = container;
  const { [Name]: before, ...others } = record.networks;
  if (!isMember && before === undefined) refuse(409, `container ${record.id} is not connected to network ${Name}`);
  record.networks = isMember ? { ...others, [Name]: EndpointConfig.Aliases } : others;
  if (container.task !== undefined) container.joinNetworks();
  await container.changed('update');
  call.send(200);
}
