// The operator's custom resources, with the fields that it reads by name.
import type { JsonObject } from '../../base/index.ts';
import type { Condition, KubernetesObject, LabelSelector, PodSpec, ResourceRef } from '../../kubernetes/api/index.ts';

type Strings = Readonly<Record<string, string>>;

/** A key of a Secret or ConfigMap, in the namespace of the object that refers to it. */
export interface KeySelector {
  readonly name?: string;
  readonly key: string;
  readonly optional?: boolean;
}

/** Where a certificate is. */
export interface SecretOrConfigMap {
  readonly secret?: KeySelector | undefined;
  readonly configMap?: KeySelector;
}

/** One port that a monitor scrapes. */
export interface Endpoint extends JsonObject {
  readonly port?: string;
  readonly portNumber?: number;
  readonly targetPort?: string | number;
  readonly scheme?: string;
  readonly filterRunning?: boolean;
  readonly relabelings?: readonly JsonObject[];
  readonly metricRelabelings?: readonly JsonObject[];
  readonly bearerTokenFile?: string;
  readonly bearerTokenSecret?: KeySelector;
  readonly authorization?: { readonly type?: string; readonly credentials?: KeySelector };
  readonly basicAuth?: { readonly username?: KeySelector; readonly password?: KeySelector };
  readonly tlsConfig?: JsonObject & {
    readonly ca?: SecretOrConfigMap;
    readonly cert?: SecretOrConfigMap;
    readonly keySecret?: KeySelector;
  };
}

/** A ServiceMonitor or a PodMonitor. */
export interface Monitor extends KubernetesObject {
  readonly spec: JsonObject & {
    readonly selector?: LabelSelector;
    readonly namespaceSelector?: { readonly any?: boolean; readonly matchNames?: readonly string[] };
    readonly jobLabel?: string;
    readonly targetLabels?: readonly string[];
    readonly podTargetLabels?: readonly string[];
    readonly sampleLimit?: number;
    readonly fallbackScrapeProtocol?: string;
    readonly endpoints?: readonly Endpoint[];
    readonly podMetricsEndpoints?: readonly Endpoint[];
  };
}

/** Its spec is a rule file. */
export interface PrometheusRule extends KubernetesObject {
  readonly spec?: { readonly groups?: readonly (JsonObject & { readonly rules?: readonly JsonObject[] })[] };
}

/** The beginning of the names of the two fields with which a Prometheus selects objects of one kind. */
export type SelectorPrefix = 'serviceMonitor' | 'podMonitor' | 'rule';

type Selectors = { readonly [Name in `${SelectorPrefix}${'' | 'Namespace'}Selector`]?: LabelSelector };

interface ServerSpec extends JsonObject, Selectors, Partial<Pick<PodSpec, 'containers' | 'volumes' | 'hostNetwork'>> {
  readonly image?: string;
  readonly version?: string;
  readonly replicas?: number;
  readonly paused?: boolean;
  readonly portName?: string;
  readonly serviceName?: string;
  readonly routePrefix?: string;
  readonly listenLocal?: boolean;
  readonly podMetadata?: { readonly labels?: Strings; readonly annotations?: Strings };
  readonly secrets?: readonly string[];
  readonly configMaps?: readonly string[];
  readonly volumeMounts?: readonly object[];
  readonly storage?: {
    readonly emptyDir?: object;
    readonly ephemeral?: object;
    readonly volumeClaimTemplate?: { readonly metadata?: { readonly name?: string }; readonly spec?: object };
  };
  readonly additionalArgs?: readonly { readonly name: string; readonly value?: string }[];
  readonly additionalScrapeConfigs?: KeySelector;
  readonly externalLabels?: Strings;
  readonly ignoreNamespaceSelectors?: boolean;
}

/** A Prometheus or an Alertmanager. */
export interface Server extends KubernetesObject {
  readonly spec: ServerSpec;
  readonly status?: { readonly conditions?: readonly Condition[] };
}

function define<T extends KubernetesObject>(kind: string, version = 'v1'): ResourceRef<T> {
  const resource = kind.toLowerCase() + (kind.endsWith('s') ? 'es' : 's');
  return { group: 'monitoring.coreos.com', version, resource, kind, namespaced: true };
}

/** Each becomes a StatefulSet with its configuration. */
export const prometheuses: ResourceRef<Server> = define('Prometheus');
/** Each becomes a StatefulSet of placeholders. */
export const alertmanagers: ResourceRef<Server> = define('Alertmanager');
/** Each becomes scrape jobs for the endpoints of Services. */
export const serviceMonitors: ResourceRef<Monitor> = define('ServiceMonitor');
/** Each becomes scrape jobs for pods. */
export const podMonitors: ResourceRef<Monitor> = define('PodMonitor');
/** Each becomes a rule file. */
export const prometheusRules: ResourceRef<PrometheusRule> = define('PrometheusRule');
/** The kinds that only the original acts on. */
export const kindsWithoutEffect: readonly ResourceRef<KubernetesObject>[] = [
  define('Probe'),
  define('ThanosRuler'),
  define('ScrapeConfig', 'v1alpha1'),
  define('PrometheusAgent', 'v1alpha1'),
  define('AlertmanagerConfig', 'v1alpha1'),
];
