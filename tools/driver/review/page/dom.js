// Builds elements. Strings always become text nodes; the page's policy forbids parsing them as HTML.

/** @typedef {Node|string} Child */

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {string} className
 * @param {...Child} children
 */
export function element(tag, className, ...children) {
  const result = document.createElement(tag);
  if (className) result.className = className;
  result.append(...children);
  return result;
}

/** @param {string} id */
export function byId(id) {
  return /** @type {HTMLElement} */ (document.getElementById(id));
}

/**
 * @param {string} className
 * @param {() => void} action
 * @param {...Child} children
 */
export function button(className, action, ...children) {
  const result = element('button', className, ...children);
  result.addEventListener('click', action);
  return result;
}

/**
 * @param {string} kind
 * @param {string} [text]
 */
export function badge(kind, text = kind) {
  return element('span', `badge ${kind}`, text);
}

/** @param {number} count */
export function formatCount(count) {
  return count.toLocaleString('en');
}

/**
 * @param {number} count
 * @param {string} noun
 */
export function plural(count, noun) {
  return `${formatCount(count)} ${noun}${count === 1 ? '' : 's'}`;
}

/**
 * Flips a toggle button, and returns its new state.
 * @param {HTMLElement} control
 */
export function togglePressed(control) {
  const pressed = control.getAttribute('aria-pressed') !== 'true';
  control.setAttribute('aria-pressed', String(pressed));
  return pressed;
}

/**
 * A row whose body is built when it is first opened.
 * @param {Child[]} summary
 * @param {() => Child[]} body
 */
export function disclosure(summary, body, open = false) {
  const details = element('details', 'row', element('summary', '', element('span', '', ...summary)));
  const fill = () => {
    if (details.open && details.children.length === 1) details.append(...body());
  };
  details.addEventListener('toggle', fill);
  details.open = open;
  fill();
  return details;
}

/**
 * Shows the first `size` items and adds more on request, so that a long list does not bury the sections below it.
 * @template T
 * @param {T[]} items
 * @param {(item: T, index: number) => HTMLElement} render
 */
export function pagedList(items, render, size = 25) {
  const rows = element('div', '');
  const rest = element('span', 'muted');
  const more = element('div', 'more', rest);
  /** @param {number} count */
  const add = (count) => {
    const first = rows.children.length;
    const end = Math.min(items.length, first + count);
    for (let i = first; i < end; i++) rows.append(render(items[i], i));
    rest.textContent = `${formatCount(items.length - end)} more`;
    more.hidden = end === items.length;
    if (first > 0) {
      const row = /** @type {HTMLElement} */ (rows.children[first]);
      const target = row.querySelector('summary') ?? Object.assign(row, {tabIndex: -1});
      target.focus();
    }
  };
  if (items.length > 200) more.append(button('', () => add(100), 'Show 100 more'));
  more.append(button('', () => add(items.length), 'Show all'));
  add(size);
  return element('div', '', rows, more);
}

/**
 * The text with each match marked.
 * @param {string} text
 * @param {RegExp|null} pattern Has one capturing group around everything.
 */
export function highlighted(text, pattern) {
  const result = new DocumentFragment();
  const parts = pattern ? text.split(pattern) : [text];
  parts.forEach((part, i) => result.append(i % 2 ? element('mark', '', part) : part));
  return result;
}

/**
 * Shows the names that a message quotes in backticks as code.
 * @param {string} message
 * @param {RegExp|null} [pattern] What to highlight.
 */
export function withCode(message, pattern = null) {
  const parts = message.split(/`([^`]*)`/).map((part) => highlighted(part, pattern));
  return element('span', '', ...parts.map((part, i) => i % 2 ? element('code', '', part) : part));
}
