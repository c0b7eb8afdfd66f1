import type { ComponentChildren, JSX } from 'preact';
import { dockerCardKey, type DrawnStack, type ImageRow } from '../../../src/editor/graph/index.ts';
import { translate } from '../../shared/translate.ts';
import { Card, Glyph, tabIndexOf } from './card.tsx';
import { buildText, describeLayers, podsText, stackTitle, viaText } from './image-words.ts';
import type { DockerScene } from './scene.ts';

/** With more lines than this in all stacks, only the newest image and the last build stay unfolded. */
const unfoldedLinesMax = 12;
/** `sha256:` and 12 digits. */
const shownDigestLength = 19;

interface RowProps {
  readonly row: ImageRow;
  readonly scene: DockerScene;
}

/** An image on the computer, or layers that several images share. */
export function StackCard({ stack, scene }: { readonly stack: DrawnStack; readonly scene: DockerScene }): JSX.Element {
  const key = dockerCardKey('image', stack.id);
  const { kind, name } = stackTitle(stack);
  const layers = describeLayers(stack, scene);
  const isUnfolded = scene.unfolded.get(stack.id) ?? (scene.subject === key || opensByItself(stack, scene));
  const isNameless = stack.isImage && stack.names.length === 0;
  return (
    <Card cardKey={key} look={isNameless ? 'dk-image dk-ended' : 'dk-image'} label={`${kind} ${name}`} scene={scene}>
      <div class="dk-head">
        <Glyph of="image" />
        <span class="dk-kind">{kind}</span>
        <b title={stack.id}>{withBreaks(name)}</b>
        {!stack.isFromCatalog && (
          <button
            type="button"
            class="dk-fold"
            tabindex={tabIndexOf(key, scene)}
            title={translate('Show the layers')}
            aria-expanded={isUnfolded}
            onClick={() => scene.setUnfolded(stack.id, !isUnfolded)}
          />
        )}
      </div>
      {isUnfolded && (
        <ul class="dk-layers">
          {layers.map(({ instruction, look, note, lastBuild }, index) => (
            <li key={index} class={`dk-line dk-${look}`} data-build={lastBuild} title={`${instruction}\n${note}`}>
              <span class="dk-cut">{instruction}</span>
              {lastBuild ? <em>{buildText(lastBuild)}</em> : <span class="dk-note">{note}</span>}
            </li>
          ))}
        </ul>
      )}
    </Card>
  );
}

/** Lets a long name wrap after a slash or before its tag. */
const withBreaks = (name: string): ComponentChildren =>
  name.split(/(?<=\/)|(?=:)/).flatMap((part, index) => [<wbr key={index} />, part]);

function opensByItself(stack: DrawnStack, { picture: { rows } }: DockerScene): boolean {
  if (stack.isFromCatalog || stack === rows[0]?.stack || stack.layers.some(({ lastBuild }) => lastBuild)) return true;
  const lines = rows.reduce((sum, row) => sum + (row.stack?.isFromCatalog === false ? row.stack.layers.length : 0), 0);
  return lines <= unfoldedLinesMax;
}

/** An image in the registry. */
export function RegistryCard({ row: { digest, registryNames, transfers }, scene }: RowProps): JSX.Element {
  const label = `${translate('Registry')}: ${[...registryNames, ...transfers].join(', ')}`;
  return (
    <Card cardKey={dockerCardKey('registry', digest)} look="dk-stored" label={label} scene={scene}>
      <div class="dk-place">{[translate('Registry'), ...transfers].join(' · ')}</div>
      <div class="dk-head">
        <b>{withBreaks(registryNames.join(', '))}</b>
      </div>
      {transfers.join() !== 'pull' && (
        <div class="dk-note dk-cut" title={digest}>
          {digest.slice(0, shownDigestLength)}
        </div>
      )}
    </Card>
  );
}

/** The nodes whose pods use an image. */
export function NodesCard({ row: { digest, nodes, omittedNodes }, scene }: RowProps): JSX.Element {
  const label = `${translate('Node')} ${nodes.map(({ node }) => node).join(', ')}`;
  return (
    <Card cardKey={dockerCardKey('node', digest)} look="dk-nodes" label={label} scene={scene}>
      {nodes.map((use) => (
        <div key={use.node + use.via} class={use.via === 'waiting' ? 'dk-node dk-warning' : 'dk-node'}>
          <div class="dk-head">
            <span class="dk-kind">{translate('Node')}</span>
            <b>{use.node}</b>
          </div>
          <div class="dk-line" title={podsText(use)}>
            <Glyph of="pod" />
            <span class="dk-cut">{podsText(use)}</span>
          </div>
          {use.via !== 'pull' && <div class="dk-state">{viaText(use)}</div>}
        </div>
      ))}
      {omittedNodes > 0 && translate('{0} more', omittedNodes)}
    </Card>
  );
}
