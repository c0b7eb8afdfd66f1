import type { DisposableStore } from '../../base/index.ts';
import type { Client, Transport } from '../../kubernetes/client/index.ts';
import type { ClusterLogs } from './cluster-logs.ts';
import { createServiceCatalog, type Network, startPolicyAgent } from '../../nodes/network/index.ts';
import type { Clock, World } from '../../platform/index.ts';
import type { ClusterSpec } from './cluster-spec.ts';
import { followNetworkSettings } from './network-addon.ts';
import { NetworkPods } from './network-pods.ts';

interface Sources {
  readonly world: World;
  readonly machineClock: Clock;
  readonly spec: ClusterSpec;
  readonly network: Network;
  readonly logs: ClusterLogs;
  readonly labClient: Client;
  readonly proxyTransport: Transport;
  readonly policyTransport: Transport;
  readonly onPolicyChange: () => void;
}

/** Starts what the network needs once for all nodes: the list of Services, the network's settings, policies and DNS. */
export function startNetworkServices(components: DisposableStore, sources: Sources): NetworkPods {
  const { world, spec, network, logs, labClient, proxyTransport } = sources;
  const { clock } = world;
  const catalog = components.add(
    createServiceCatalog({
      transport: proxyTransport,
      world,
      machineIp: network.machineIp,
      onError: (error) => logs.proxy.error(String(error)),
    }),
  );
  if (spec.systemPods !== false)
    components.add(
      followNetworkSettings({
        spec,
        client: labClient,
        clock,
        network,
        catalog,
        dnsLog: logs.dns,
        proxyLog: logs.proxy,
      }),
    );
  components.add(
    startPolicyAgent({
      transport: sources.policyTransport,
      world,
      network,
      onChange: sources.onPolicyChange,
      onError: (error) => spec.log?.(`network-policy: ${String(error)}`),
    }),
  );
  const networkPods = components.add(new NetworkPods({ ...sources, catalog }));
  if (spec.systemPods !== false) networkPods.followWorkloads();
  return networkPods;
}
