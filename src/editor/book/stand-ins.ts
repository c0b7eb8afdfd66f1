/** A reader has no objects and has chosen no values. So `{{pod.status.podIP}}` becomes its recorded value, or `‹pod IP›`. */
import { ownValue, withParticles } from '../../base/index.ts';
import { hostPortsOf, type Lesson, type LessonObject, placeholder } from '../lessons/index.ts';

/** In English and Korean, by a resource, the last field of a path, or the id of a value. Others stay as they are. */
const nouns: Readonly<Record<string, readonly [string, string]>> = {
  pods: ['pod', '파드'],
  nodes: ['node', '노드'],
  services: ['Service', '서비스'],
  deployments: ['Deployment', '디플로이먼트'],
  replicasets: ['ReplicaSet', '레플리카셋'],
  jobs: ['Job', '잡'],
  raftmembers: ['member', '멤버'],
  nodeName: ['node', '노드'],
  volumeName: ['volume', '볼륨'],
  podIP: ['pod IP', '파드 IP'],
  clusterIP: ['cluster IP', '클러스터 IP'],
  nodePort: ['node port', '노드 포트'],
  port: ['port', '포트'],
  address: ['address', '주소'],
  creationTimestamp: ['time', '시각'],
  uid: ['UID', 'UID'],
  copies: ['N', 'N'],
  most: ['max', '최댓값'],
  replicas: ['N', 'N'],
  sick: ['failing pod', '문제의 파드'],
  revision: ['revision', '리비전'],
  version: ['version', '버전'],
  digits: ['N', 'N'],
  name: ['name', '이름'],
  user: ['user', '사용자'],
  word: ['word', '단어'],
  greeting: ['greeting', '인사말'],
  colour: ['colour', '색'],
  other: ['new value', '새 값'],
  key: ['key', '키'],
  file: ['file', '파일'],
};

/** A link to an object in the graph, or to an address with a placeholder. */
const liveLink = /\[([^\][]*)\]\((?:#|[^(){]*\{\{)[^()]*\)/g;

/** Returns a function that replaces the placeholders in a text of this lesson, and removes its links to the cluster. */
export function standInsFor(lesson: Lesson, recorded?: ReadonlyMap<string, string>): (text?: string) => string {
  // A teacher's lesson may lack the language of the window.
  const isKorean = /\p{sc=Hangul}/u.test(lesson.title + lesson.summary);
  const nounOf = (word: string) => ownValue(nouns, word)?.[isKorean ? 1 : 0];
  const objects = lesson.steps.flatMap((step) => step.objects);
  const standIns = new Map(lesson.steps.flatMap(({ asks }) => asks).map(({ id }) => [id, `‹${nounOf(id) ?? id}›`]));
  const ofAsks = new Set(standIns.values());
  for (const { id, defaultPort } of hostPortsOf(lesson)) standIns.set(id, String(defaultPort));
  const fill = (text: string) =>
    text.replace(placeholder, (whole, name: string) => recorded?.get(name) ?? standIns.get(name) ?? whole);

  for (const object of objects) {
    const { id, resource, paths } = object;
    const noun = nounOf(resource.resource);
    const name = fill(resource.name ?? `‹${noun === undefined ? id : noun + letterOf(object, objects)}›`);
    standIns.set(id, name);
    for (const path of paths) {
      const field = path.split(/[./]/).findLast((part) => !/^\d+$/.test(part)) ?? path;
      const [value, owner] = [nounOf(field) ?? field, name.replaceAll(/[‹›]/g, '')];
      const withOwner = isKorean ? `${owner}의 ${value}` : `${value} of ${owner}`;
      const isNamedByLearner = resource.name?.includes('{{') === true;
      const isAmbiguous = objects.some((other) => other.id !== id && other.paths.includes(path));
      const standIn = `‹${isAmbiguous && !isNamedByLearner ? withOwner : value}›`;
      // A stored value may differ from what the learner has entered, as in a Secret.
      standIns.set(`${id}.${path}`, ofAsks.has(standIn) ? `‹${path}›` : standIn);
    }
  }
  return (text = '') => withParticles(fill(text.replace(liveLink, '$1')));
}

/** Tells objects of one kind apart, if their names are not known: pod A, pod B. */
function letterOf(object: LessonObject, objects: readonly LessonObject[]): string {
  const alike = objects.filter(({ resource }) => resource.resource === object.resource.resource && !resource.name);
  return alike.length > 1 ? ` ${(10 + alike.indexOf(object)).toString(36).toUpperCase()}` : '';
}
