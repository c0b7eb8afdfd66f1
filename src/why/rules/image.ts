import type { Pod } from '../../kubernetes/api/index.ts';
import {
  addOnOfImage,
  closest,
  imageAlternative,
  message,
  type Message,
  otherLanguageIn,
  placeholderFor,
} from '../../base/index.ts';
import {
  familiarName,
  hasBuildSuffix,
  type OwnImage,
  ownImageIn,
  spellingsOf,
  withoutBuildSuffix,
} from '../../formats/index.ts';
import { type ContainerWithStatus, containersOf, fieldIn } from '../containers-of.ts';
import { changeField, changeTo, openSource } from '../fixes.ts';
import { nearObject } from '../near-miss/live-objects.ts';
import { describeMissing, meantName } from '../near-miss/references.ts';
import { soleItem } from '../near-miss/search.ts';
import { type PodSource, sourceOf, valueInSpec } from '../pod-source.ts';
import { mayBeDefault, nodeSays, quotePublic, quoteField, wrongField } from '../proofs.ts';
import type { Explanation, Fix, Proof, Reason } from '../reason.ts';
import { type Rule, stateRule } from '../rule.ts';
import { similarImage } from '../similar-images.ts';
import { type HealthView, refOf } from '../viewed-objects.ts';
import { buildAdvice } from './build-advice.ts';
import { explainOwnImage, missingImageOf } from './own-image.ts';

/** The reasons of a waiting container whose image can't be fetched. */
export const waitsForImage: ReadonlySet<string> = new Set([
  'ErrImagePull',
  'ImagePullBackOff',
  'InvalidImageName',
  'ErrImageNeverPull',
]);

/** A container whose image can't be fetched. */
export const imageRule: Rule<'Pod'> = stateRule('Pod', (pod, view) => {
  const container = containersOf(pod).find(({ status }) => waitsForImage.has(status.state?.waiting?.reason ?? ''));
  if (container === undefined) return undefined;
  const { reason = '', message: said = '' } = container.status.state?.waiting ?? {};
  const image = container.spec.image ?? '';
  const source = sourceOf(pod, view);
  const pullPolicy = fieldIn(source, container, 'imagePullPolicy');
  const about = { health: 'error', proof: nodeSays(withoutRetry(said)) } as const;
  if (reason === 'InvalidImageName')
    return {
      ...about,
      id: 'image-invalid',
      sentence: message('“{0}” is not a valid image name.', image),
      short: message('no such image'),
    };
  const isMissing = /not found|does not exist|manifest unknown/.test(said);
  // The node repeats its last error until it pulls again.
  if (isMissing && !view.isOtherCluster && isPushed(image, view))
    return {
      id: 'image-pushed-since',
      health: 'warning',
      sentence: message('The image {0} is in the registry now, and the node will try again.', image),
      more: message('After each failed pull it waits longer, up to 5 minutes. A new pod pulls at once.'),
      short: message('waits to pull again'),
      fixes: [],
    };
  if (hasBuildSuffix(image) && !isOnNode(image, pod, view)) return { ...about, ...missingBuild(image, view) };
  const own = view.isOtherCluster ? undefined : explainOwnImage(container, source, ownImageNow(said, pod, view));
  if (own !== undefined) return { ...about, ...own };
  if (reason === 'ErrImageNeverPull')
    return {
      ...about,
      id: 'image-never-pulled',
      sentence: message('The image {0} is not on this node, and the pod may not pull it.', image),
      more: view.isOtherCluster
        ? message('Its imagePullPolicy is Never.')
        : message(
            'Its imagePullPolicy is Never. If you built the image, load it into the nodes: “{0}”.',
            `minikube image load ${image}`,
          ),
      short: message('image not on node'),
      ...(!view.isOtherCluster && missingImageOf(container.spec, 'notPulled')),
      fixes: changeField(message('Let it pull the image'), source?.ref, pullPolicy, 'IfNotPresent'),
    };
  const secret =
    view.isOtherCluster && /authoriz|denied|credentials/i.test(said) ? missingPullSecret(pod, source, view) : undefined;
  const isLoaded = ownImageIn(said)?.place === 'on the nodes'; // the node's status lists it later
  if (secret === undefined && container.spec.imagePullPolicy === 'Always' && (isLoaded || isOnNode(image, pod, view)))
    return {
      ...about,
      id: 'image-always-pulled',
      sentence: message('The image {0} is on the node, but imagePullPolicy: Always asks a registry for it.', image),
      more: message(
        'Always is the default for an image without a tag or with latest. It stays when you add a tag later.',
      ),
      short: message('image pull failed'),
      proof: mayBeDefault(wrongField('imagePullPolicy', 'Always')),
      fixes: [...changeTo('IfNotPresent', source?.ref, pullPolicy), ...openSource(source)],
    };
  if (secret !== undefined || !isMissing)
    return {
      ...about,
      id: 'image-unreachable',
      sentence: message('The image {0} cannot be pulled.', image),
      short: message('image pull failed'),
      ...secret,
    };
  if (view.isOtherCluster)
    return {
      ...about,
      id: 'image-name',
      sentence: message('There is no image called “{0}”.', image),
      short: message('no such image'),
    };
  const addOn = addOnOfImage(image);
  if (addOn !== undefined)
    return {
      ...about,
      id: 'image-built-in',
      sentence: message(
        'This lab cannot run {0}. Remove it with {1}, or with {2} and the same file.',
        addOn.name,
        'helm uninstall',
        'kubectl delete -f',
      ),
      more: message(addOn.advice),
      short: message('add-on not in this lab'),
      proof: quoteField('image', image),
    };
  return { ...about, ...missingImage(pod, container, source, said) };
});

/** A build of Run. No registry has its tag, so the node's error about a pull misleads. */
function missingBuild(image: string, view: HealthView): Explanation {
  return {
    id: 'image-build-missing',
    sentence: message(
      'Drydock built {0} on your computer, but this node does not have that build.',
      withoutBuildSuffix(image),
    ),
    more: view.isOtherCluster
      ? message(
          'No registry has its tag. Check that your docker uses the same engine as this cluster, and choose “Run on a Real Cluster” again.',
        )
      : message('No registry has its tag. Choose “Run in the Lab” again, or type: {0}', 'drydock run'),
    short: message('image not on node'),
    fixes: [],
  };
}

function isOnNode(image: string, { spec }: Pod, view: HealthView): boolean {
  const wanted = taggedName(image);
  const images = view.get('Node', undefined, spec.nodeName ?? '')?.status?.images ?? [];
  return images.some(({ names }) => names?.some((name) => familiarName(name) === wanted));
}

/** True if the user has pushed an image of this name to the lab's registry. */
function isPushed(image: string, view: HealthView): boolean {
  const wanted = spellingsOf(taggedName(image));
  return [...(view.list('DockerImage') ?? [])].some(
    ({ status }) => status.place === 'registry' && wanted.includes(status.image),
  );
}

const taggedName = (image: string): string => familiarName(splitImage(image)[0] === image ? `${image}:latest` : image);

/** The user's image that a node's error names. It may have been pushed or loaded since. */
function ownImageNow(said: string, pod: Pod, view: HealthView): OwnImage | undefined {
  const own = ownImageIn(said);
  if (own?.place !== 'only in Docker') return own;
  if (isPushed(own.name, view)) return { ...own, place: 'in the registry' };
  return isOnNode(own.name, pod, view) ? { ...own, place: 'on the nodes' } : own;
}

/** The pod's only pull secret, if it does not exist. */
function missingPullSecret(
  { metadata: { namespace }, spec }: Pod,
  source: PodSource | undefined,
  view: HealthView,
): Pick<Reason, 'more' | 'fixes'> | undefined {
  const name = soleItem(spec.imagePullSecrets ?? [])?.name;
  if (!name || view.list('Secret', namespace) === undefined || view.get('Secret', namespace, name)) return undefined;
  const target = { kind: 'Secret', name, namespace } as const;
  const near = nearObject(target, view, () => false);
  const field = ['imagePullSecrets', 0, 'name'];
  // The name may come from the ServiceAccount.
  const path = source && valueInSpec(source, field) === name ? [...source.path, ...field] : undefined;
  return {
    more: describeMissing(target, near),
    fixes: [...changeTo(meantName(near), source?.ref, path), ...openSource(source)],
  };
}

/** An image that the lab's registry does not have. `said` is the node's message. */
function missingImage(
  pod: Pod,
  container: ContainerWithStatus,
  source: PodSource | undefined,
  said: string,
): Explanation {
  const image = container.spec.image ?? '';
  const field = fieldIn(source, container, 'image');
  const open = openSource(source);
  const runPlaceholder = changeField(message('Run a placeholder'), source?.ref, field, placeholderFor(image));
  const object = source?.ref ?? refOf(pod, 'Pod');
  const runOnRealCluster: Fix = { kind: 'realCluster', title: message('Run on a real cluster'), object, image };
  const language = otherLanguageIn(said);
  if (language !== undefined)
    return {
      id: 'image-language',
      sentence: message('This lab cannot run {0} programs.', language),
      more: message('Choose a real cluster for them, or go on here with a placeholder.'),
      short: message('unsupported language'),
      proof: quoteField('image', image),
      fixes: [runOnRealCluster, ...runPlaceholder, ...open],
    };
  const meant = /did you mean ([^\s?]+)\?/.exec(said)?.[1];
  const [name, tag] = splitImage(image);
  if (meant === undefined) {
    const proof = whatThereIs(said);
    const hasOtherTags = proof?.parts[0]?.text.startsWith(`${name}:`) === true;
    return {
      id: 'image-not-here',
      sentence: message('This lab does not have the image {0}.', hasOtherTags ? image : name),
      ...(!hasOtherTags && { more: adviceFor(name, tag, container.spec.imagePullPolicy) }),
      short: message('image not in this lab'),
      ...(proof && { proof }),
      ...missingImageOf(container.spec, hasOtherTags ? 'misspelled' : 'unknown'),
      fixes: hasOtherTags ? open : [...runPlaceholder, runOnRealCluster, ...open],
    };
  }
  const hasName = splitImage(meant)[0] === name;
  // With another owner, it may be no mistake, but an image of that owner.
  const mayExist = !hasName && name.includes('/');
  const isTypo = !mayExist || closest(name, [splitImage(meant)[0]]) !== undefined;
  return {
    id: hasName ? 'image-tag' : 'image-name',
    sentence:
      hasName && tag !== ''
        ? message('The image {0} has no tag “{1}”.', name, tag)
        : message('There is no image called “{0}”.', image),
    more: message('Did you mean {0}?', meant),
    short: message('no such image'),
    proof: wrongField('image', image, meant),
    ...missingImageOf(container.spec, 'misspelled'),
    fixes: [
      ...changeTo(meant, source?.ref, field),
      ...(isTypo ? open : [runOnRealCluster]),
      ...(mayExist ? runPlaceholder : []),
    ],
  };
}

function adviceFor(name: string, tag: string, pullPolicy: string | undefined): Message {
  const alternative = imageAlternative(familiarName(name));
  if (alternative !== undefined) return alternative;
  const similar = similarImage(name);
  if (similar !== undefined) return message('It has {0}, which serves a similar purpose.', similar);
  return buildAdvice(tag === '' ? name : `${name}:${tag}`, pullPolicy, '.');
}

/** The lab's registry lists its images. */
function whatThereIs(said: string): Proof | undefined {
  const list = /registry has(?: among others)?: (.*)$/.exec(said)?.[1];
  return list === undefined ? undefined : quotePublic(message('This lab has'), list);
}

/** While the node waits, its message repeats the last error after its own words. */
const withoutRetry = (text: string) => text.replace(/^Back-off pulling image "[^"]*": \w+: /, '');

/** Splits an image into its name and its tag or digest. */
function splitImage(image: string): readonly [name: string, tag: string] {
  const [, name = image, tag = ''] = /^(.*?)(?::([^:/@]+))?(?:@.*)?$/.exec(image) ?? [];
  return [name, tag];
}
