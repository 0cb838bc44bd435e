// lint.py names the folder of the packages in NODE_PATH.
const js = require('@eslint/js');

module.exports = [
  js.configs.recommended,
  {
    linterOptions: {reportUnusedDisableDirectives: 'error'},
    rules: {
      // tsc knows the globals of each environment, and reports undefined names.
      'no-undef': 'off',
      'eqeqeq': 'error',
      'no-eval': 'error',
      'no-implied-eval': 'error',
      'no-new-func': 'error',
      'no-var': 'error',
      'prefer-const': 'error',
      'no-restricted-properties': ['error', ...['innerHTML', 'outerHTML', 'insertAdjacentHTML'].map(
        (property) => ({property, message: 'Insert text as text nodes.'}))],
    },
  },
];
