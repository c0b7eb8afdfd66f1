import { type ProjectSource, valuesFilesOf } from '../../formats/messages/index.ts';
import { isSamePath, nameOfPath, namesBelow } from '../files/paths.ts';
import type { ProjectFiles } from '../files/project-files.ts';
import { isSameSource, isVariantOf, ownPathsOf, placeOfSource } from '../sources/source-identity.ts';
import { type Candidates, purposeOfSource } from './candidates.ts';
import { appFolderOf, deploymentFolderOf } from './project-folders.ts';
import { appNamespaceOf, type SourceFacts, unmetNeedsOf } from './source-facts.ts';

/** All that speaks for a candidate. */
export interface Evidence {
  readonly candidates: Candidates;
  /** For each of `candidates.all`. */
  readonly facts: readonly SourceFacts[];
  readonly remembered: readonly ProjectSource[];
  /** False if a source of the earlier answer is gone. */
  readonly isAnswerWhole: boolean;
  readonly targets: readonly ProjectSource[];
  readonly live: readonly ProjectSource[];
}

/** What the question shows. */
export interface Offer {
  readonly found: readonly ProjectSource[];
  readonly chosen: readonly number[];
  /** The namespace that charts have got from the preselected sources, and those charts. */
  readonly lent: { readonly namespace: string | undefined; readonly charts: readonly ProjectSource[] };
}

const localName = /(^|[._-])(dev|development|local|minikube|kind)($|[._-])/i;

/** Gives the candidates the release names, values and namespaces that are known, and preselects some. */
export function offerSources(listed: ProjectFiles, evidence: Evidence): Offer {
  const { candidates, facts, remembered, targets, live } = evidence;
  const chosen = preselect(listed, evidence);
  const namespace = appNamespaceOf(chosen);
  const settled = candidates.all.map((candidate) => {
    const known = [...remembered, ...targets, ...live].find((each) => candidateFor(candidates.all, each) === candidate);
    return known === undefined || candidate.type === 'manifests'
      ? { ...candidate, namespace: known?.namespace }
      : known;
  });

  const borrows = (source: ProjectSource): boolean => source.type === 'chart' && source.namespace === undefined;
  const found = settled.map((source) => (borrows(source) ? { ...source, namespace } : source));
  return {
    found,
    chosen: facts.flatMap((each, at) => (chosen.includes(each) ? [at] : [])),
    lent: { namespace, charts: settled.filter(borrows) },
  };
}

/**
 * Takes at most one of the sources that are alternatives: the one at which the user has started, or else an earlier
 * answer, a target, a live one, or the one for a laptop. Only the user or the lab can speak for production.
 */
function preselect(listed: ProjectFiles, evidence: Evidence): readonly SourceFacts[] {
  const { candidates, facts, remembered, targets, live } = evidence;
  const { all, folder, pointed } = candidates;
  const among = (sources: readonly ProjectSource[]): readonly SourceFacts[] =>
    facts.filter(({ source }) => sources.some((each) => candidateFor(all, each) === source));
  const usual = facts.filter(({ source }) => purposeOfSource(listed, folder, source) === undefined);
  const isLocal = ({ source }: SourceFacts): boolean =>
    namesBelow(listed.paths, folder, placeOfSource(source))?.some((name) => localName.test(name)) === true;
  const known = [among(remembered), among(targets), among(live)];
  const guessed = [usual.filter(isLocal), usual.filter(({ source }) => valuesFilesOf(source).length === 0)];

  const chosen: SourceFacts[] = [];
  const take = (offered: readonly SourceFacts[]): void => {
    const open = offered.filter((each) => !chosen.some((other) => areAlternatives(each, other)));
    chosen.push(...open.filter((each) => !open.some((other) => other !== each && areAlternatives(each, other))));
  };
  const own = among(pointed);
  for (const rank of [...known, ...guessed, own]) take(rank.filter((each) => own.includes(each)));
  chosen.push(...among(remembered).filter((each) => !chosen.some((other) => areAlternatives(each, other))));
  // An earlier answer that still holds has left the others out on purpose.
  if (remembered.length > 0 && evidence.isAnswerWhole) return chosen;
  for (const rank of known) take(rank);
  const isOfThisApp = ({ source }: SourceFacts): boolean => isSamePath(appFolderOf(listed, source.folder), folder);
  const hasOneApp = new Set(usual.map(({ source }) => source.folder)).size === 1;
  // Manifests without a workload are often extras, such as those for a service mesh.
  const mayRun = ({ workloads, hasFailed }: SourceFacts): boolean => workloads.length > 0 || hasFailed;
  // So are loose ones, if the app has a folder such as k8s. A chart may be only its database.
  const isLoose = ({ source }: SourceFacts): boolean =>
    source.type === 'manifests' && deploymentFolderOf(listed, source.folder) === undefined;
  const likely = usual.filter(isOfThisApp).filter(mayRun);
  const hasOwnFolder = likely.some((each) => each.source.type !== 'chart' && !isLoose(each));
  const isGuessable = (each: SourceFacts): boolean => likely.includes(each) && !(hasOwnFolder && isLoose(each));
  for (const rank of guessed) take(hasOneApp ? rank : rank.filter(isGuessable));
  const unmet = unmetNeedsOf(chosen);
  take(
    usual.filter(({ workloads, provides }) => workloads.length === 0 && provides.some((name) => unmet.includes(name))),
  );
  const parts = usual.filter((each) => mayRun(each) && (hasOneApp || isGuessable(each)));
  const failed = chosen.filter(({ hasFailed }) => hasFailed);
  // Nothing is known of a source with a mistake. The run reports that, if the user can't have meant another.
  const isMeant = (each: SourceFacts): boolean => [own, ...known].some((rank) => rank.includes(each));
  const isSure =
    failed.length === 0
      ? isWholeApp(chosen, parts)
      : failed.every(isMeant) || parts.every((each) => chosen.includes(each));
  return isSure ? chosen : [];
}

/** True if the chosen sources have a workload, all that its pods need, and one way to run each of the app's parts. */
function isWholeApp(chosen: readonly SourceFacts[], parts: readonly SourceFacts[]): boolean {
  return (
    chosen.some(({ workloads }) => workloads.length > 0) &&
    unmetNeedsOf(chosen).length === 0 &&
    parts.every((part) => chosen.some((each) => areAlternatives(each, part)))
  );
}

/** The candidate that stands for a source. A chart with values files that no candidate has takes its plain one. */
function candidateFor(all: readonly ProjectSource[], source: ProjectSource): ProjectSource | undefined {
  return all.find((each) => isSameSource(each, source)) ?? all.find((each) => isVariantOf(each, source));
}

/** True for two ways to run the same thing: they share a file, a workload's name, or a workload's image. */
function areAlternatives(one: SourceFacts, other: SourceFacts): boolean {
  const marksOf = ({ source, inputs, workloads, images }: SourceFacts): readonly string[] => [
    ...[...ownPathsOf(source), ...inputs].map((path) => `path ${path}`),
    ...workloads.map(({ name }) => `workload ${name}`),
    ...images.map((image) => `image ${nameOfPath(image).replace(/[:@].*/, '')}`),
  ];
  const marks = new Set(marksOf(one));
  return marksOf(other).some((mark) => marks.has(mark));
}
