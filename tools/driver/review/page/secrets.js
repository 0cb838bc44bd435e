// The secrets of the configuration with their paths and lifetimes, and those that the plan stores.
import {badge, byId, disclosure, element, formatCount, pagedList, plural, withCode} from './dom.js';

/** @import {Destination, Review, Secret} from './data.js' */

/** @type {Record<string, string>} */
const DESTINATION_NOTES = {
  'recorded': 'stored in the state',
  'write-only': 'write-only',
  'condition': 'only pass or fail is stored',
  'declassified': 'the result is no longer marked',
};

/** @param {Destination} destination */
function destinationPath(destination) {
  const notes = [DESTINATION_NOTES[destination.kind], destination.trusted && `seen by ${destination.trusted}`];
  const note = notes.filter(Boolean).join('; ');
  const path = element('ol', 'path');
  for (const step of destination.path)
    path.append(element('li', '', withCode(step.message), ' ', element('code', 'muted', step.location)));
  const title = element('p', '', element('b', '', 'Path to '), withCode(destination.name));
  return element('div', '', title, path, note ? element('p', 'muted', withCode(note)) : '');
}

/**
 * @param {Secret} secret
 * @param {boolean} open
 */
function secretRow(secret, open) {
  const stored = secret.destinations.some((destination) => destination.kind === 'recorded');
  const note = [secret.location, plural(secret.destinations.length, 'destination'), stored && 'stored in the state'];
  const label = element('span', 'label', element('code', 'address', secret.name),
    element('span', 'note', note.filter(Boolean).join(' · ')));
  return disclosure([badge(secret.ephemeral ? 'ephemeral' : 'sensitive'), label], () => [
    element('div', 'body', element('p', '', element('b', '', 'Lifetime: '), withCode(secret.lifetime.join(' '))),
      pagedList(secret.destinations, destinationPath, 5)),
  ], open);
}

/** @param {Review} review */
export function renderSecrets(review) {
  const section = byId('secrets');
  /** @param {string} text */
  const remark = (text) => section.append(element('p', 'muted', text));
  const count = review.missingSources ? '' : ` (${formatCount(review.secrets.length)})`;
  section.append(element('div', 'heading', element('h2', '', `Secrets${count}`)));
  if (review.missingSources) remark('Paths and lifetimes are omitted: they need the planned configuration.');
  else if (review.secrets.length === 0) remark('No ephemeral or sensitive value flows through the configuration.');
  if (!review.allPaths) remark('The configuration has too many paths to analyse; secrets may reach other locations.');
  section.append(pagedList(review.secrets, (secret) => secretRow(secret, review.secrets.length <= 3), 10));
  if (review.stored.length > 0) {
    const title = element('b', '', `Stored in the saved plan or the state (${formatCount(review.stored.length)})`);
    section.append(disclosure([title], () => [pagedList(review.stored, (secret) =>
      element('div', 'row plain', element('span', 'label', element('code', '', secret.address),
        element('span', 'note', secret.reason))))]));
  }
}
