/** The beginnings of paths, by folder. What only these modules import is left out too. */
const byFolder: Readonly<Record<string, string>> = {
  'src/add-ons': 'images programs',
  'src/add-ons/argo-cd/controller': 'desired-objects health live-objects reconcile',
  'src/base': 'regexp/ tar/',
  'src/control-plane/apiserver':
    'audit/ authentication/oidc/ authentication/static-token authorization/explain encryption/configuration openapi/documents openapi/schemas',
  'src/control-plane/apiserver/admission':
    'policy/compile policy/evaluation policy/invocations policy/match policy/patch policy/request webhook/call webhook/conditions webhook/read dynamic/review',
  'src/control-plane/apiserver/apiextensions': 'webhook-conversion',
  'src/control-plane/apiserver/http': 'documents/openapi proxy/forward proxy/pass-on proxy/serve-proxy spdy/ streams/',
  'src/control-plane/controllers':
    'attachdetach/ cronjob/ expand/ job/controller persistentvolume/ podautoscaler/ service/address-pools shared/installations statefulset/ validatingadmissionpolicystatus/type-checks',
  'src/control-plane/controllers/ingress':
    'default-certificate gateway-routes ingress-events ingress-nginx/ ingress-owners ingress-routes ingress-site nginx-objects',
  'src/formats': 'shell/ template/ yaml/parser yaml/read yaml/scan yaml/write',
  'src/images': 'agnhost/ apps/demo-servers apps/grpc-health-server nginx/ nodejs/ original-commands',
  'src/kubernetes': 'cel/',
  'src/kubernetes/api':
    'autoscaling/metrics-validation autoscaling/v1-metrics certificates/parse-certificate-request metallb/ resource/device.ts resource/request-policy-validation',
  'src/kubernetes/api/apiextensions':
    'custom-resource-definition-validation custom-resource-strategy published-schema schema-list-rules schema-validation structural/ values/ version-validation go-form',
  'src/lab/controllers': 'autoscaler/scan packet-question',
  'src/linux':
    'commands/ shell/ lib/http/ lib/regex/ lib/tool- lib/connections lib/input lib/pa lib/server-start lib/strftime lib/zlib kernel/net/iptables-text kernel/net/netfilter kernel/process/terminal',
  'src/nodes':
    'kubelet/metrics kubelet/probes/ kubelet/static/file-pods network/follow-packet network/proxy/iptables network/proxy/ipvs network/proxy/nftables network/proxy/userspace',
  'src/platform/real': 'machine-folder systems/direct- systems/input-pipe',
};

/**
 * What the cluster imports statically, but does not use until its first pod is Ready. The other modules may use the names
 * of these only inside functions. test/lab/cli/start-loads.test.ts says when the start has come to need one.
 */
export const notAtStart: readonly string[] = [
  'node_modules/',
  ...Object.entries(byFolder).flatMap(([folder, names]) => names.split(' ').map((name) => `${folder}/${name}`)),
];
