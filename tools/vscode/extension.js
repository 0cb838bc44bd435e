// Starts `pravoc lsp`. One server serves all folders of the window.
"use strict";

const os = require("os");
const vscode = require("vscode");
const { LanguageClient } = require("vscode-languageclient/node");

// By file name, because other extensions give these files different language ids.
const documentSelector = [
  { scheme: "file", pattern: "**/*.{tf,tofu,tfvars,cue,tf.json,tofu.json,tfvars.json,tftest.hcl,tofutest.hcl}" },
  { scheme: "file", pattern: "**/pravoc.hcl" },
  { scheme: "untitled", language: "terraform" },
];

/** @type {LanguageClient | undefined} */
let client;

async function stop() {
  const stopping = client;
  client = undefined;
  if (stopping?.isRunning()) await stopping.dispose();
}

/** @param {vscode.OutputChannel} outputChannel */
async function start(outputChannel) {
  await stop();
  const command = vscode.workspace.getConfiguration("pravoc").get("path", "") || `${__dirname}/server/bin/pravoc`;
  // The default is the workspace, in which a relative path could name a program of an untrusted repository.
  const options = { cwd: os.homedir() };
  const initializationOptions = { allNotes: vscode.workspace.getConfiguration("pravoc").get("allNotes", false) };
  const clientOptions = { documentSelector, outputChannel, initializationOptions };
  client = new LanguageClient("pravoc", "pravoc", { command, args: ["lsp"], options }, clientOptions);
  try {
    await client.start();
  } catch {
    vscode.window.showErrorMessage(`Cannot run \`${command} lsp\`. Check the setting \`pravoc.path\`.`);
  }
}

/** @param {vscode.ExtensionContext} context */
function activate(context) {
  const outputChannel = vscode.window.createOutputChannel("pravoc");
  let started = Promise.resolve();
  const restart = () => (started = started.then(() => start(outputChannel)));
  context.subscriptions.push(
    outputChannel,
    vscode.commands.registerCommand("pravoc.restart", restart),
    vscode.workspace.onDidChangeConfiguration(
      (change) => ["pravoc.path", "pravoc.allNotes"].some((name) => change.affectsConfiguration(name)) && restart(),
    ),
  );
  return restart();
}

module.exports = { activate, deactivate: stop };
