// @module-tag cpu-bound
import { existsSync, globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { marked, type Token } from 'marked';
import { describe, expect, it } from 'vitest';
import { root } from '../../scripts/root.ts';

const find = (...patterns: string[]) => globSync(patterns, { cwd: root }).map((file) => file.replaceAll(path.sep, '/'));
const manual = [...find('*.md', 'docs/*.md')].filter((file) => file !== 'CHANGELOG.md');
/** A lesson's texts have links of their own kind, which the lessons' tests check. */
const pages = find('*.md', 'lessons/*.md', '{docs,scripts,src,test,webview}/**/*.md').filter(
  (file) => !file.includes('/testdata/'),
);

function tokensOf(markdown: string): readonly Token[] {
  const tokens: Token[] = [];
  marked.walkTokens(marked.lexer(markdown), (token) => void tokens.push(token));
  return tokens;
}

const read = (file: string) => readFileSync(path.join(root, file), 'utf8');

/** The anchors that GitHub gives to the headings. The second heading with the same text gets `-1`. */
function anchorsOf(markdown: string): readonly string[] {
  const slugs = tokensOf(markdown)
    .flatMap((token) => (token.type === 'heading' ? [(token.text as string).replace(/\]\([^)]*\)/g, '')] : []))
    .map((text) =>
      text
        .toLowerCase()
        .replace(/[^\p{L}\p{N} _-]/gu, '')
        .replaceAll(' ', '-'),
    );
  return slugs.map((slug, index) => {
    const before = slugs.slice(0, index).filter((other) => other === slug).length;
    return before === 0 ? slug : `${slug}-${before}`;
  });
}

/** The links and images of a page that lead to no file, or to no heading in it. Web addresses are not checked. */
function brokenLinks(page: string, markdown = read(page)): readonly string[] {
  return tokensOf(markdown)
    .flatMap((token) => (token.type === 'link' || token.type === 'image' ? [token.href as string] : []))
    .filter((href) => !/^[a-z]+:/.test(href))
    .filter((href) => {
      const [file = '', anchor] = decodeURI(href).split('#');
      const target = file === '' ? page : path.join(path.dirname(page), file);
      if (!existsSync(path.join(root, target))) return true;
      return anchor !== undefined && !(target.endsWith('.md') && anchorsOf(read(target)).includes(anchor));
    })
    .map((href) => `${page}: ${href}`);
}

describe('The docs', () => {
  it('link only to files and headings that exist', () => {
    expect(pages.flatMap((page) => brokenLinks(page))).toEqual([]);
  });

  it('would not pass with a wrong file or heading', () => {
    const markdown = '[a](../README.md#limits) [b](../README.md#none) [c](#none) ![d](none.png) `[e](code.md)`';
    expect(brokenLinks('docs/reference.md', markdown)).toEqual([
      'docs/reference.md: ../README.md#none',
      'docs/reference.md: #none',
      'docs/reference.md: none.png',
    ]);
  });

  it('name only paths that exist in the manual', () => {
    const missing = manual.flatMap((page) =>
      [...read(page).matchAll(/`((?:src|test|webview|scripts|media|lessons)\/[\w./-]*)`/g)]
        .filter(([, file = '']) => !existsSync(path.join(root, file)))
        .map(([, file]) => `${page}: ${file}`),
    );
    expect(missing).toEqual([]);
  });

  it.each(['README.md', 'README.ko.md'])('are all listed in %s', (readme) => {
    expect(find('docs/*.md').filter((page) => !read(readme).includes(`](${page})`))).toEqual([]);
  });

  it('list every lesson of the course', () => {
    const lessons = find('lessons/*/lesson.yaml').map((file) => path.posix.dirname(file));
    expect(lessons.filter((lesson) => !read('docs/course.md').includes(`](../${lesson})`))).toEqual([]);
  });
});
