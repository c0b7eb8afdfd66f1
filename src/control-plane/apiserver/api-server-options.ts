import type { ComponentHealth, ResourceDefinition } from '../../kubernetes/api/index.ts';
import type { KubeletConnector } from '../../kubernetes/client/index.ts';
import type { Store } from '../etcd/index.ts';
import type { Clock, Disk, World } from '../../platform/index.ts';
import type { AdmissionConfiguration } from './admission/index.ts';
import type { BuiltInServer } from './aggregator/index.ts';
import type { AuthorizationAttributes, UserInfo } from './attributes.ts';
import type { Auditor } from './audit/index.ts';
import type { AuthenticationConfiguration, JsonWebSignatures, TokenSigner } from './authentication/index.ts';
import type { AdvertisedAddress } from './bootstrap/index.ts';
import type { Encryption } from './encryption/index.ts';
import type { Outbound } from './outbound-types.ts';
import type { Records } from './traces-and-moments.ts';
import type { SignatureVerifier } from './registry/hooks/certificate-hook.ts';
import type { ComputedResources } from './registry/computed/computed.ts';
import type { SchedulingDecisions } from './registry/computed/scheduling-decisions.ts';

/** The flags that can change while a server runs. */
export interface ServerFlags {
  /** Kubernetes: --enable-admission-plugins and --disable-admission-plugins. Other plugins keep their default. */
  readonly plugins?: ReadonlyMap<string, boolean>;
  /** Kubernetes: --service-node-port-range. Both ends are included. */
  readonly nodePortRange?: readonly [number, number] | undefined;
  /** Records requests, unless the HTTP server has an audit policy of its own. */
  readonly auditor?: Auditor | undefined;
}

/** What an API server needs: the store, the clock, and those of upstream's flags that are supported here. */
export interface ApiServerOptions {
  readonly world: Pick<World, 'clock' | 'random'>;
  /**
   * The clock of the real machine, if the world's can run faster. It measures what belongs to the real world: tokens of
   * other issuers, and how long old revisions are kept. Default: the world's.
   */
  readonly machineClock?: Clock;
  readonly store: Store;
  /** Kubernetes: --encryption-provider-config. Default: values are plain JSON. */
  readonly encryption?: Encryption | undefined;
  /** All kinds that are served. Default: all built-in ones. */
  readonly resources?: readonly ResourceDefinition[];
  /** The address where pods reach the API server. The Service default/kubernetes leads to it. */
  readonly address: AdvertisedAddress;
  /** Kubernetes: --service-cluster-ip-range. Default 10.96.0.0/12. */
  readonly serviceRange?: string;
  /** Kubernetes: --admission-control-config-file. */
  readonly admission?: AdmissionConfiguration;
  /** Asked for each request. Default: none are set. */
  readonly flags?: () => ServerFlags | undefined;
  /** Signs the tokens of service accounts. Without it, there are no such tokens. */
  readonly tokenSigner?: TokenSigner | undefined;
  /** The audiences of tokens if a request names none. Default: the issuer's name. */
  readonly audiences?: readonly string[];
  /** Bearer tokens and their users. Kubernetes: --token-auth-file. */
  readonly tokens?: ReadonlyMap<string, UserInfo>;
  /**
   * Other issuers whose tokens are accepted. Kubernetes: --authentication-config. If it has a mistake, createApiServer
   * throws an Error with upstream's message.
   */
  readonly authenticationConfiguration?: AuthenticationConfiguration;
  /** Checks the signatures of those tokens. Default: all are refused. */
  readonly signatures?: JsonWebSignatures;
  /** The health of the other components, for componentstatuses. It may list etcd's members too. Default: none. */
  readonly components?: () => ReadonlyMap<string, ComponentHealth>;
  /** The lab's resources whose objects other parts make: traffic flows, and what Docker has. Default: none. */
  readonly labResources?: ComputedResources;
  /** The kubelets that the metrics server asks. Default: none. */
  readonly kubelets?: KubeletConnector;
  /** The servers of the custom and the external metrics API, by group/version. Default: none. */
  readonly metricsServers?: ReadonlyMap<string, BuiltInServer>;
  /** The traces and moments that it shares with other API servers. Default: it has its own. */
  readonly records?: Records;
  /** Called before a request writes a key that has this modRevision, or 0 if the key is new. */
  readonly onWrite?: (key: string, modRevision: number, user: UserInfo, command?: string) => void;
  /** Called when the authorizers have refused a request for a resource. isAllowed asks them again. */
  readonly onForbidden?: (
    user: UserInfo,
    asked: AuthorizationAttributes,
    isAllowed: () => boolean,
    client: { readonly userAgent: string; readonly command: string | undefined },
  ) => void;
  /** The folder where its own moments are kept. Default: they end with the process. */
  readonly momentsDisk?: Disk | undefined;
  /** Called when a request begins to wait for a webhook. */
  readonly onWebhookCall?: () => void;
  /** Called with one line if something on the disk or in the store can't be read. Default: nobody is told. */
  readonly onProblem?: (line: string) => void;
  /** The scheduler's latest decisions, for schedulingdecisions. Default: there are none. */
  readonly schedulingDecisions?: () => SchedulingDecisions | undefined;
  /** The authority (PEM) that signs client certificates. */
  readonly clientCa?: string | undefined;
  /** Checks that certificate requests are signed with their own key. Default: this is not checked. */
  readonly verifySignature?: SignatureVerifier | undefined;
  /**
   * The authority (PEM) of the client certificate for aggregated servers. Kubernetes: --requestheader-client-ca-file.
   */
  readonly frontProxyCa?: string | undefined;
  /** How webhooks and aggregated servers are called. Default: they can't be reached. */
  readonly outbound?: Outbound | undefined;
  /** False if this server can't reach the pods. Other servers then say if APIServices are available. Default true. */
  readonly checksApiServices?: boolean;
  /** Kubernetes: --enable-priority-and-fairness. Default true. */
  readonly priorityAndFairness?: boolean;
}
