// The lists of changes, with their search and filters.
import {KINDS, SYMBOLS, hasKind} from './data.js';
import {badge, button, byId, disclosure, element, formatCount, highlighted, pagedList, togglePressed, withCode} from './dom.js';

/** @import {Change, Kind} from './data.js' */

/** @type {{id: string, title: string, kinds: Kind[], empty?: string}[]} */
const SECTIONS = [
  {id: 'destroys', title: 'Destroys and replacements', kinds: ['destroy', 'replace'], empty: 'Nothing is destroyed.'},
  {id: 'deferred', title: 'Deferred to a later round', kinds: ['defer']},
  {id: 'actions', title: 'Actions to invoke', kinds: ['invoke']},
  {
    id: 'others', title: 'Other changes', kinds: ['forget', 'update', 'create', 'import', 'move', 'read'],
    empty: 'No other resource changes.',
  },
  {id: 'outputs', title: 'Outputs', kinds: ['output']},
  {id: 'drift', title: 'Changed outside of this configuration', kinds: ['drift']},
];
/** @type {Record<string, string>} */
const LINE_CLASSES = {'+': 'create', '-': 'destroy', '~': 'update'};
const MOST_OPENED_MATCHES = 10;

/**
 * @param {Change} change
 * @param {RegExp|null} pattern
 */
function diffBlock(change, pattern) {
  const block = element('pre', 'diff');
  change.diff.split('\n').forEach((line, i) => {
    const row = element('span', LINE_CLASSES[change.marks[i]] ?? '', highlighted(`${line}\n`, pattern));
    row.classList.toggle('forces', line.endsWith(' forces replacement'));
    block.append(row);
  });
  return block;
}

export class ChangeLists {
  /**
   * @param {Change[]} changes
   * @param {boolean} failed Whether planning failed.
   */
  constructor(changes, failed) {
    this.changes = changes;
    this.failed = failed;
    this.search = /** @type {HTMLInputElement} */ (byId('search'));
    /** @type {Set<Kind>} */
    this.kinds = new Set();
    /** Limits the lists to the instances of one block. */
    this.block = '';
    /** @type {(block: string) => void} */
    this.onLocate = () => {};

    for (const kind of KINDS) this.addFilter(kind);
    this.search.addEventListener('input', () => this.render());
    byId('clear').addEventListener('click', () => {
      this.showBlock('');
      this.search.focus();
    });
    document.addEventListener('keydown', (event) => {
      if (event.key !== '/' || event.target === this.search || event.ctrlKey || event.metaKey) return;
      event.preventDefault();
      this.search.focus();
    });
    this.render();
  }

  /** @param {Kind} kind */
  addFilter(kind) {
    const count = this.changes.filter((change) => hasKind(change, kind)).length;
    if (count === 0) return;
    const filter = button(`badge ${kind}`, () => {
      if (togglePressed(filter)) this.kinds.add(kind);
      else this.kinds.delete(kind);
      this.render();
    }, `${formatCount(count)} ${kind}`);
    filter.setAttribute('aria-pressed', 'false');
    byId('filters').append(filter);
  }

  /** @param {string} block Empty for all. */
  showBlock(block) {
    this.block = block;
    this.search.value = '';
    this.kinds.clear();
    for (const filter of byId('filters').children) filter.setAttribute('aria-pressed', 'false');
    this.render();
  }

  render() {
    const query = this.search.value.trim();
    // Diffs align their values with spaces, so a space matches any number of them.
    const literal = query.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&').replace(/ +/g, ' +');
    const pattern = query ? new RegExp(`(${literal})`, 'i') : null;
    const kinds = [...this.kinds];
    const matches = this.changes.filter((change) =>
      (!this.block || change.block === this.block) &&
      (kinds.length === 0 || kinds.some((kind) => hasKind(change, kind))) &&
      (!pattern || [change.address, change.type, change.attributes, change.diff, ...change.reasons]
        .some((text) => pattern.test(text))));
    const filtered = Boolean(query || this.block || kinds.length);
    const opened = new Set(query || this.block ? matches.slice(0, MOST_OPENED_MATCHES) : []);

    byId('clear').hidden = !filtered;
    byId('matches').textContent = filtered
      ? `${formatCount(matches.length)} of ${formatCount(this.changes.length)}${this.block && `, in ${this.block}`}`
      : '';
    byId('changes').replaceChildren();
    for (const {id, title, kinds: listed, empty} of SECTIONS) {
      const total = this.changes.filter((change) => listed.includes(change.kind)).length;
      if (total === 0 && !empty) continue;
      const shown = matches.filter((change) => listed.includes(change.kind));
      const count = shown.length < total ? `${formatCount(shown.length)} of ${formatCount(total)}` : formatCount(total);
      const section = element('section', total > 0 ? 'filled' : '');
      section.id = id;
      section.append(
        element('div', 'heading', element('h2', '', `${title} (${count})`), shown.length > 0 ? this.expander(section) : ''),
        total === 0 ? element('p', 'muted', this.failed ? 'None were planned before the failure.' : empty ?? '')
          : pagedList(shown, (change) => this.row(change, pattern, opened.has(change)), id === 'destroys' ? 100 : 25));
      byId('changes').append(section);
    }
  }

  /** @param {HTMLElement} section */
  expander(section) {
    let open = false;
    const control = button('', () => {
      open = !open;
      control.textContent = open ? 'Hide diffs' : 'Show diffs';
      for (const row of section.querySelectorAll('details')) row.open = open;
    }, 'Show diffs');
    return control;
  }

  /**
   * @param {Change} change
   * @param {RegExp|null} pattern
   * @param {boolean} open
   */
  row(change, pattern, open) {
    const label = element('span', 'label', element('code', 'address', highlighted(change.address, pattern)));
    if (change.type) label.append(' ', element('code', 'muted', highlighted(change.type, pattern)));
    if (change.attributes) label.append(element('code', 'attributes', highlighted(change.attributes, pattern)));
    if (change.reasons.length > 0) label.append(element('span', 'note', withCode(change.reasons.join('; '), pattern)));
    return disclosure([badge(change.kind, `${SYMBOLS[change.kind]} ${change.kind}`), label], () => [
      diffBlock(change, pattern),
      change.block ? button('link locate', () => this.onLocate(change.block), 'Show in the graph') : '',
    ], open);
  }
}
