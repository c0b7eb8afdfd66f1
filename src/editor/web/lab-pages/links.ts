/**
 * Runs in each page of the lab. A link or a form with an absolute path would leave the service worker's scope, where
 * the site's host answers. So this script changes such an address just before the browser follows it.
 */
import { findLabUrl, linksFile, toPageUrl } from './addresses.ts';

interface PageElement {
  readonly baseURI: string;
  getAttribute(name: string): string | null;
  setAttribute(name: string, value: string): void;
}

interface PageEvent extends Event {
  readonly submitter?: PageElement | null;
  readonly destination: { readonly url: string; readonly sameDocument: boolean };
  readonly formData: unknown;
}

interface Listeners {
  addEventListener(name: string, listener: (event: PageEvent) => void, isCapturing?: boolean): void;
}

interface PageScope extends Listeners {
  readonly document: { querySelector(selector: string): { readonly src: string } | null };
  readonly location: { readonly href: string; assign(url: string): void };
  /** Not in every browser. */
  readonly navigation?: Listeners;
}

const page = globalThis as unknown as PageScope;
const site = new URL('.', page.document.querySelector(`script[src$="/${linksFile}"]`)?.src).href;
/** A page's script may change `location` later, with `pushState`. */
const pageUrl = page.location.href;

for (const name of ['click', 'auxclick', 'contextmenu']) page.addEventListener(name, onLink, true);
page.addEventListener('submit', onSubmit, true);
page.navigation?.addEventListener('navigate', onNavigate);

function onLink(event: PageEvent): void {
  const path = event.composedPath() as unknown as (PageElement & { readonly localName?: string })[];
  const link = path.find(({ localName }) => localName === 'a' || localName === 'area');
  if (link !== undefined) mapAttribute(link, 'href');
}

function onSubmit({ target, submitter }: PageEvent): void {
  mapAttribute(target as unknown as PageElement, 'action');
  if (submitter) mapAttribute(submitter, 'formaction');
}

/** Follows a script's `location = '/login'`. */
function onNavigate(event: PageEvent): void {
  const { url, sameDocument } = event.destination;
  const mapped = mapUrl(new URL(url));
  if (mapped === undefined || sameDocument || event.formData !== null || !event.cancelable) return;
  event.preventDefault();
  page.location.assign(mapped);
}

function mapAttribute(element: PageElement, name: string): void {
  const value = element.getAttribute(name);
  if (value === null || !URL.canParse(value, element.baseURI)) return;
  const mapped = mapUrl(new URL(value, element.baseURI));
  if (mapped !== undefined) element.setAttribute(name, mapped);
}

/** Undefined if the address is right as it is. */
function mapUrl(url: URL): string | undefined {
  const labUrl = findLabUrl(url, pageUrl, site);
  const mapped = labUrl && toPageUrl(labUrl, site);
  return mapped === url.href ? undefined : mapped;
}
