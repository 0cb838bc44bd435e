// Reads the embedded data and builds the page.
import {ChangeLists} from './changes.js';
import {byId, element, plural, withCode} from './dom.js';
import {GraphView} from './graph_view.js';
import {renderPreflight} from './preflight.js';
import {renderSecrets} from './secrets.js';

/** @import {Review} from './data.js' */

/** @param {Review} review */
function renderHeader(review) {
  if (review.root) byId('about').append('Root ', element('code', '', review.root), ' · ');
  if (review.workspace) byId('about').append('Workspace ', element('code', '', review.workspace), ' · ');
  byId('about').append(`Planned at ${review.created} · ${plural(review.unchanged, 'unchanged resource')}`);
  /** @param {...(Node|string)} parts */
  const warn = (...parts) => byId('warnings').append(element('li', '', ...parts));
  for (const {sentence, detail, help} of [...review.errors, ...review.warnings])
    warn(element('strong', '', sentence), ' ', withCode(detail), help ? element('div', '', withCode(help)) : '');
  if (review.withheld) warn(withCode(review.withheld));
  if (review.preflight.results.some(({status}) => status === 'failed' || status === 'warned'))
    warn(Object.assign(element('a', '', 'Pre-flight'), {href: '#preflight'}), `: ${review.preflightSummary}.`);
  if (review.missingSources) warn(withCode(`${review.missingSources.replace(/^./, (c) => c.toUpperCase())}.`));
}

/** @param {Review} review */
function renderPage(review) {
  renderHeader(review);
  renderSecrets(review);
  renderPreflight(review);
  const lists = new ChangeLists(review.changes, review.failed);
  byId('fallback').remove();
  byId('page').hidden = false;
  // The page of a change set has none.
  if (review.nodes.length === 0) {
    for (const part of document.querySelectorAll('#graph, nav [href="#graph"]')) part.remove();
    return;
  }
  const graph = new GraphView(review, (block) => {
    lists.showBlock(block);
    byId('changes').querySelector('summary')?.focus();
  });
  lists.onLocate = (block) => graph.locate(block);
}

renderPage(JSON.parse(byId('data').textContent ?? ''));
