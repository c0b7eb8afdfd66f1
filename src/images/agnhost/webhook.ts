import { encodeBase64, encodeText } from '../../base/index.ts';
import { defineSubcommand, flag, type HttpRequest } from '../../linux/lib/index.ts';
import { type Reviewer, serveReviews, serverFlags } from './review-server.ts';
import { jsonField } from '../apps/json-field.ts';

/** The label or data key with which an object asks for a verdict. */
const triggerKey = 'webhook-e2e-test';
const allowed = { allowed: true };

/** `agnhost webhook`: an admission webhook with one rule on each path. Clients match the messages, so they are the original's. */
export const admissionWebhook = defineSubcommand({
  summary: 'Serve an admission webhook with one rule on each path',
  flags: {
    server: serverFlags,
    sidecarImage: flag.text('--sidecar-image IMAGE', 'The image that /mutating-pods-sidecar adds'),
  },
  run(process, { server, sidecarImage }, operands) {
    return serveReviews(process, server, operands, {
      group: 'admission.k8s.io',
      kind: 'AdmissionReview',
      reviewers: {
        '/always-allow-delay-5s': () => process.sleep(5000).then(() => allowed),
        '/always-deny': () => deny('this webhook denies all requests'),
        '/add-label': addLabel,
        '/pods': onlyFor('pods', validatePod),
        '/pods/attach': onlyFor('pods', validateAttach),
        '/mutating-pods': onlyFor('pods', addInitContainer),
        '/mutating-pods-sidecar': onlyFor('pods', (request) => addSidecar(request, sidecarImage)),
        '/configmaps': onlyFor('configmaps', (request) => validateData(request, 'configmap', 'key and value')),
        '/mutating-configmaps': onlyFor('configmaps', addNextStage),
        '/custom-resource': (request) => validateData(request, 'custom resource', 'data'),
        '/mutating-custom-resource': addNextStage,
        '/crd': onlyFor('customresourcedefinitions', (request) =>
          labelOf(request, triggerKey) === 'webhook-disallow' ? deny('the crd contains unwanted label') : allowed,
        ),
      },
    });
  },
});

function deny(message: string, code?: number): object {
  return { allowed: false, status: { message, code } };
}

function addByPatch(path: string, value: unknown): object {
  const patch = encodeBase64(encodeText(JSON.stringify([{ op: 'add', path, value }])));
  return { ...allowed, patchType: 'JSONPatch', patch };
}

function onlyFor(resource: string, reviewer: Reviewer): Reviewer {
  return (request, http) =>
    jsonField(request, 'resource', 'resource') === resource
      ? reviewer(request, http)
      : deny(`${http.path} reviews only ${resource}`);
}

function labelOf(request: unknown, key: string): unknown {
  return jsonField(request, 'object', 'metadata', 'labels', key);
}

function containerNames(request: unknown, list: 'containers' | 'initContainers'): readonly string[] {
  const containers = jsonField(request, 'object', 'spec', list);
  return Array.isArray(containers) ? containers.map((container) => String(jsonField(container, 'name'))) : [];
}

function addLabel(request: unknown): object {
  if (labelOf(request, 'added-label') === 'yes') return allowed;
  return jsonField(request, 'object', 'metadata', 'labels')
    ? addByPatch('/metadata/labels/added-label', 'yes')
    : addByPatch('/metadata/labels', { 'added-label': 'yes' });
}

async function validatePod(request: unknown, http: HttpRequest): Promise<object> {
  const trigger = labelOf(request, triggerKey);
  if (trigger === 'wait-forever') {
    await new Promise<void>((resolve) => http.life.whenOver(resolve));
    return deny('the client stopped waiting');
  }
  const unwanted = [
    ...(trigger === 'webhook-disallow' ? ['label'] : []),
    ...containerNames(request, 'containers').flatMap((name) =>
      name.includes('webhook-disallow') ? ['container name'] : [],
    ),
  ];
  return unwanted.length === 0 ? allowed : deny(unwanted.map((what) => `the pod contains unwanted ${what};`).join(' '));
}

function validateAttach(request: unknown): object {
  const name = jsonField(request, 'name');
  if (name !== 'to-be-attached-pod') return allowed;
  if (jsonField(request, 'subResource') !== 'attach') return deny('/pods/attach reviews only pods/attach');
  const isDenied =
    jsonField(request, 'object', 'stdin') === true && jsonField(request, 'object', 'container') === 'container1';
  return isDenied ? deny(`attaching to pod '${name}' is not allowed`) : allowed;
}

function addInitContainer(request: unknown): object {
  const name = 'webhook-added-init-container';
  if (jsonField(request, 'object', 'metadata', 'name') !== 'webhook-to-be-mutated') return allowed;
  if (containerNames(request, 'initContainers').includes(name)) return allowed;
  return addByPatch('/spec/initContainers', [{ name, image: 'webhook-added-image' }]);
}

function addSidecar(request: unknown, image: string | undefined): object {
  const name = 'webhook-added-sidecar';
  if (!image) return deny('the webhook was started without --sidecar-image', 500);
  return containerNames(request, 'containers').includes(name)
    ? allowed
    : addByPatch('/spec/containers/-', { name, image });
}

/** Its denials have a reason and no message, like the original's. */
function validateData(request: unknown, noun: string, unwanted: string): object {
  const isDelete = jsonField(request, 'operation') === 'DELETE';
  const trigger = jsonField(request, isDelete ? 'oldObject' : 'object', 'data', triggerKey);
  if (trigger !== (isDelete ? 'webhook-nondeletable' : 'webhook-disallow')) return allowed;
  const problem = isDelete
    ? 'cannot be deleted because it contains unwanted key and value'
    : `contains unwanted ${unwanted}`;
  return { allowed: false, status: { reason: `the ${noun} ${problem}` } };
}

/** Each call adds one stage, which shows that a webhook sees the patch of the one before it. */
function addNextStage(request: unknown): object {
  const reached = ['mutation-start', 'mutation-stage-1'].findLastIndex(
    (key) => jsonField(request, 'object', 'data', key) === 'yes',
  );
  return reached < 0 ? allowed : addByPatch(`/data/mutation-stage-${reached + 1}`, 'yes');
}
