// Starts `pravoc lsp`. One server serves all folders of the window.
"use strict";

const vscode = require("vscode");
const { CloseAction, ErrorAction, LanguageClient } = require("vscode-languageclient/node");
const { chooseServer } = require("./server.js");

// By file name, because other extensions give these files different language ids.
const documentSelector = [
  { scheme: "file", pattern: "**/*.{tf,tofu,tfvars,cue,tf.json,tofu.json,tfvars.json,tftest.hcl,tofutest.hcl}" },
  { scheme: "file", pattern: "**/pravoc.hcl" },
  { scheme: "untitled", language: "terraform" },
];

/** @type {LanguageClient | undefined} */
let client;
// The server has ended five times in three minutes, so the client no longer restarts it.
let hasGivenUp = false;

async function stop() {
  const stopping = client;
  client = undefined;
  if (stopping?.isRunning()) await stopping.dispose();
}

/** @param {vscode.LogOutputChannel} outputChannel */
async function start(outputChannel) {
  await stop();
  hasGivenUp = false;
  const settings = vscode.workspace.getConfiguration("pravoc");
  const { isTrusted } = vscode.workspace;
  const server = chooseServer(settings.get("path", ""), isTrusted);
  const initializationOptions = {
    allNotes: settings.get("allNotes", false),
    loadSchemas: isTrusted && settings.get("loadSchemas", true),
  };
  const command = [server.command, ...(server.args ?? [])].join(" ");
  outputChannel.appendLine(`Starting ${command}`);
  /** @type {import("vscode-languageclient/node").ErrorHandler} */
  const errorHandler = {
    // Writes fail while a trapped server ends. After a few of those, the default handler would stop for good.
    error: () => ({ action: ErrorAction.Continue, handled: true }),
    async closed() {
      const result = await defaultHandler.closed();
      hasGivenUp = result.action === CloseAction.DoNotRestart;
      return result;
    },
  };
  const options = { documentSelector, outputChannel, initializationOptions, errorHandler };
  client = new LanguageClient("pravoc", "pravoc", server, options);
  const defaultHandler = client.createDefaultErrorHandler();
  try {
    await client.start();
  } catch {
    vscode.window.showErrorMessage(`Cannot run \`${command}\`. Check the setting \`pravoc.path\`.`);
  }
}

/** @param {vscode.ExtensionContext} context */
function activate(context) {
  const outputChannel = vscode.window.createOutputChannel("pravoc", { log: true });
  let started = Promise.resolve();
  const restart = () => (started = started.then(() => start(outputChannel)));
  context.subscriptions.push(
    outputChannel,
    vscode.commands.registerCommand("pravoc.restart", restart),
    vscode.workspace.onDidChangeConfiguration(
      (change) => ["path", "allNotes", "loadSchemas"].some((name) => change.affectsConfiguration(`pravoc.${name}`)) && restart(),
    ),
    vscode.workspace.onDidGrantWorkspaceTrust(restart),
    // The edit may have removed what made the server trap again and again.
    vscode.workspace.onDidSaveTextDocument(
      (document) => hasGivenUp && vscode.languages.match(documentSelector, document) > 0 && restart(),
    ),
  );
  return restart();
}

module.exports = { activate, deactivate: stop };
