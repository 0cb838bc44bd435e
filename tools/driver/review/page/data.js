// The data of the page, as review_html.cpp writes it.

/**
 * @typedef {'destroy'|'replace'|'forget'|'update'|'create'|'import'|'move'|'read'|'defer'|'invoke'|'output'
 *   |'drift'} Kind
 *
 * @typedef {object} Change
 * @property {Kind} kind
 * @property {string} address
 * @property {string} block The address of its node in the graph.
 * @property {string} type
 * @property {boolean} imported
 * @property {boolean} moved
 * @property {string} attributes The names of those that change.
 * @property {string[]} reasons
 * @property {string} diff
 * @property {string} marks One character for each line of the diff.
 *
 * @typedef {{address: string, type: string, modules: string[], needs: number[]}} Block
 * @typedef {{kind: string, name: string, trusted: string, path: {location: string, message: string}[]}} Destination
 * @typedef {{name: string, location: string, ephemeral: boolean, lifetime: string[], destinations: Destination[]}} Secret
 * @typedef {{address: string, rule: string, status: string, message: string}} PreflightResult
 * @typedef {{sentence: string, detail: string, help: string}} Warning
 *
 * @typedef {object} Review
 * @property {string} root
 * @property {string} workspace
 * @property {string} created
 * @property {string} missingSources
 * @property {boolean} specification
 * @property {boolean} failed Planning did not finish.
 * @property {boolean} partial The plan is limited by -target or -exclude.
 * @property {boolean} allPaths
 * @property {number} unchanged
 * @property {string} withheld
 * @property {Warning[]} errors
 * @property {Warning[]} warnings
 * @property {Change[]} changes
 * @property {Block[]} nodes
 * @property {Secret[]} secrets
 * @property {{address: string, reason: string}[]} stored
 * @property {string} preflightSummary
 * @property {{mode: string, results: PreflightResult[], uncovered_types: Record<string, number>}} preflight
 */

/**
 * The most serious kind comes first. The symbols tell them apart without colour; a small `~` would look like `−`.
 * @type {Record<Kind, string>}
 */
export const SYMBOLS = {
  destroy: '−', replace: '±', forget: '⊘', update: 'Δ', create: '+',
  import: '↓', move: '→', read: '≤', defer: '…', invoke: '!', output: '=', drift: '≠',
};
export const KINDS = /** @type {Kind[]} */ (Object.keys(SYMBOLS));

/**
 * An import or a move can accompany another action.
 * @param {Change} change
 * @param {Kind} kind
 */
export function hasKind(change, kind) {
  return change.kind === kind || (kind === 'import' && change.imported) || (kind === 'move' && change.moved);
}
