import { parseAllDocuments } from 'yaml';
import {
  builtinResources,
  type Event,
  gatewayResources,
  type KubernetesObject,
  type ObjectRef,
  type ResourceRef,
} from '../../src/kubernetes/api/index.ts';
import { type ByteReader, decodeText, inEnglish, type Message, say as sayIn } from '../../src/base/index.ts';
import { type Client, createClient, createInformerFactory } from '../../src/kubernetes/client/index.ts';
import { createReasonKeeper, type ReasonKeeper } from '../../src/why/keeper/index.ts';
import { type Fix, type Proof, type Reason, type ViewedKinds, viewedResources } from '../../src/why/index.ts';
import { Lab } from '../simulation/lab.ts';

/** A cluster in virtual time, with the reasons as the extension keeps them. */
export interface Clinic {
  readonly lab: Lab;
  readonly client: Client;
  readonly keeper: ReasonKeeper;
  /** Creates the objects of a YAML text, in the namespace default if they name none. */
  apply(yaml: string): Promise<void>;
  /** Changes an object, with a merge patch. */
  patch(kind: keyof ViewedKinds, name: string, patch: object): Promise<void>;
  patchStatus(kind: keyof ViewedKinds, name: string, status: object): Promise<void>;
  remove(kind: keyof ViewedKinds, namespace: string | undefined, name: string): Promise<void>;
  /** Lets time pass until there is a reason with this id. Returns it. */
  reason(id: string, limitMs?: number): Promise<Reason>;
  readLog(pod: ViewedKinds['Pod'], container: string): Promise<string>;
  close(): Promise<void>;
}

/** Starts a cluster. The caller has to close it. */
export async function openClinic(nodes = 1): Promise<Clinic> {
  const lab = new Lab({ seed: 1, nodes });
  await lab.boot();
  await lab.advance(2_000);
  const client = createClient(lab.cluster.adminTransport);
  const { clock } = lab.world;
  const informers = createInformerFactory({ client, clock });
  informers.start();
  const readLog: Clinic['readLog'] = async ({ metadata: { name, namespace = '' }, spec }, container) => {
    const kubelet = lab.cluster.kubelets.connect(spec.nodeName ?? '');
    const log = await kubelet?.readLog({ name, namespace }, container, { tailLines: 50 });
    return log === undefined ? '' : readText(log);
  };
  const keeper = createReasonKeeper({
    clock,
    informer: (ref, selection) => informers.informer(ref, selection),
    events: (fieldSelector) => informers.informer<Event>(viewedResources.Event, { fieldSelector }),
    readLog,
  });
  const found = (id: string) => keeper.current.find((reason) => reason.id === id);
  return {
    lab,
    client,
    keeper,
    readLog,
    async apply(yaml) {
      for (const document of parseAllDocuments(yaml)) {
        const object = document.toJS() as KubernetesObject;
        const ref = [...builtinResources, ...Object.values(gatewayResources)].find(
          ({ kind }) => kind === object.kind,
        ) as ResourceRef<KubernetesObject> | undefined;
        if (ref === undefined) throw new Error(`no resource for ${object.kind}`);
        const metadata = ref.namespaced ? { namespace: 'default', ...object.metadata } : object.metadata;
        await lab.passUntil(client.resource(ref).create({ ...object, metadata }));
      }
    },
    async patch(kind, name, patch) {
      const ref: ResourceRef<KubernetesObject> = viewedResources[kind];
      await lab.passUntil(
        client.resource(ref).patch({ name, ...(ref.namespaced ? { namespace: 'default' } : {}) }, patch),
      );
    },
    async patchStatus(kind, name, status) {
      const ref: ResourceRef<KubernetesObject> = viewedResources[kind];
      const object = { name, namespace: 'default' };
      await lab.passUntil(client.resource(ref).patch(object, { status }, { subresource: 'status' }));
    },
    async remove(kind, namespace, name) {
      const ref: ResourceRef<KubernetesObject> = viewedResources[kind];
      await lab.passUntil(client.resource(ref).delete({ name, ...(namespace === undefined ? {} : { namespace }) }));
    },
    async reason(id, limitMs = 60_000) {
      await lab
        .eventually(async () => found(id) !== undefined, limitMs, 500)
        .catch(() => {
          throw new Error(`no reason ${id}, but:\n${keeper.current.map(tell).join('\n') || 'none at all'}`);
        });
      return found(id) as Reason;
    },
    async close() {
      keeper.dispose();
      informers.dispose();
      await lab.shutDown();
    },
  };
}

/** Reads a log to its end. */
export async function readText(reader: ByteReader): Promise<string> {
  let text = '';
  for (let chunk = await reader.read(); chunk !== undefined; chunk = await reader.read()) text += decodeText(chunk);
  return text;
}

/** A message in English. */
export const say = (said: Message): string => sayIn(said, inEnglish);

/** Such as `Pod web-…`, without the generated end of the name. */
export const kindAndName = ({ kind, name }: ObjectRef): string =>
  `${kind} ${name.replace(/-[a-z0-9]{8,10}-[a-z0-9]{5}$/, '-…')}`;

/** All that a user reads of a reason, in lines. Wrong letters are in [brackets]. */
export function tell(reason: Reason): string {
  const { object, alike = [], sentence, more, short, proof, fixes, health } = reason;
  return [
    `${health} ${kindAndName(object)}${alike.length === 0 ? '' : ` and ${alike.length} more`} (${say(short)})`,
    `${say(sentence)}${more === undefined ? '' : ` ${say(more)}`}`,
    ...(proof === undefined ? [] : [tellProof(proof)]),
    ...fixes.map(tellFix),
  ].join('\n');
}

const tellProof = ({ label, parts, but }: Proof): string =>
  `${say(label)}: ${parts.map(({ text, isWrong }) => (isWrong ? `[${text}]` : text)).join('')}${but === undefined ? '' : ` ${tellProof(but)}`}`;

function tellFix(fix: Fix): string {
  const title = `(${say(fix.title)})`;
  if (fix.kind === 'realCluster') return `${title} ${fix.object.kind} ${fix.object.name}`;
  if (fix.kind === 'trust' || fix.kind === 'repair' || fix.kind === 'refused' || fix.kind === 'application')
    return title;
  if (fix.kind === 'restoreNodes' || fix.kind === 'run') return title;
  if (fix.kind === 'endFaults') return `${title} ends ${fix.names.join(', ')}`;
  if (fix.kind === 'create') return `${title} ${JSON.stringify(fix.manifest)}`;
  if (fix.kind === 'open')
    return `${title} ${fix.what} of ${fix.object.kind}${fix.field?.length ? ` at ${fix.field.join('.')}` : ''}`;
  const changes = fix.changes.map(({ path, value }) => `${path.join('.')} = ${JSON.stringify(value)}`);
  return `${title} ${fix.object.kind} ${fix.object.name}: ${changes.join(', ')}`;
}
