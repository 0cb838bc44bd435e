// The results of the pre-flight checks that the plan recorded.
import {badge, byId, element, pagedList, withCode} from './dom.js';

/** @import {PreflightResult, Review} from './data.js' */

/** @param {PreflightResult} result */
function preflightRow(result) {
  const note = [`rule ${result.rule}`, result.message].filter(Boolean).join(': ');
  return element('div', 'row plain', badge(result.status, result.status.replace('_', ' ')),
    element('span', 'label', element('code', 'address', result.address), element('span', 'note', withCode(note))));
}

/** @param {Review} review */
export function renderPreflight(review) {
  const {mode, results} = review.preflight;
  const uncovered = Object.entries(review.preflight.uncovered_types).map(([type, creates]) => `${type} (${creates})`);
  const summary = results.length + uncovered.length > 0 ? `${review.preflightSummary}, with -preflight=${mode}.`
    : 'Nothing was checked: no rule applies to these changes, or the checks are off.';
  byId('preflight').append(element('div', 'heading', element('h2', '', 'Pre-flight checks')),
    element('p', 'muted', summary), pagedList(results, preflightRow, 10));
  if (uncovered.length > 0) byId('preflight').append(element('p', 'muted', `No rule: ${uncovered.join(', ')}.`));
}
