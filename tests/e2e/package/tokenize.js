// usage: tokenize.js GRAMMAR < TEXT. Prints, as JSON, each token of the text with its scopes, as VS Code finds them.
"use strict";

const fs = require("fs");
const oniguruma = require("vscode-oniguruma");
const textmate = require("vscode-textmate");

async function main() {
  await oniguruma.loadWASM(fs.readFileSync(require.resolve("vscode-oniguruma/release/onig.wasm")));
  const source = textmate.parseRawGrammar(fs.readFileSync(process.argv[2], "utf8"), process.argv[2]);
  const registry = new textmate.Registry({ onigLib: Promise.resolve(oniguruma), loadGrammar: async () => source });
  const grammar = await registry.loadGrammar(source.scopeName);
  const tokens = [];
  let state = textmate.INITIAL;
  for (const line of fs.readFileSync(0, "utf8").split("\n")) {
    const result = grammar.tokenizeLine(line, state);
    for (const token of result.tokens) tokens.push([line.slice(token.startIndex, token.endIndex), token.scopes.slice(1)]);
    state = result.ruleStack;
  }
  process.stdout.write(JSON.stringify(tokens));
}

main();
