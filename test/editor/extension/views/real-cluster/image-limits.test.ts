import { expect, it } from 'vitest';
import { findImageLimits } from '../../../../../src/editor/extension/views/real-cluster/image-limits.ts';

const limitsIn = (lines: readonly string[], isDockerfile: boolean): string[] =>
  findImageLimits(lines.join('\r\n'), isDockerfile).map(
    ({ line, column, limit }) => `${line}:${column} ${limit.values}`,
  );

it('finds what the lab cannot run in YAML', () => {
  const lines = [
    'image: "docker.io/library/mysql:8"',
    'a: {image: apache/kafka}',
    `image: \${DB:-mongo:7}`,
    'image: me/mysql # image: php',
    'image: postgres',
  ];
  expect(limitsIn(lines, false)).toEqual(['0:8 MySQL', '1:11 apache/kafka', '2:7 MongoDB']);
});

it('finds it in FROM, where a stage is no image', () => {
  const lines = [
    'from --platform=$P golang AS golang',
    'FROM node AS php',
    'FROM php',
    '# FROM ruby',
    'FROM wordpress',
  ];
  expect(limitsIn(lines, true)).toEqual(['0:19 Go', '4:5 WordPress']);
});

it.each([
  ['registry.hub.docker.com/library/mysql:8', 'MySQL'],
  ['index.docker.io/library/mysql:$TAG', 'MySQL'],
  ['k8s.gcr.io/goproxy:0.1', 'goproxy'],
])('knows the mirror in %s', (image, program) =>
  expect(limitsIn([`image: ${image}`], false)).toEqual([`0:7 ${program}`]),
);
