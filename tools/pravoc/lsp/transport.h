// Runs the language server on standard input and output.
#pragma once

namespace pravo::lsp {

// Ends the process, on `exit` or when the client is gone: at the end of the input, when the output is closed, or when
// the process that `initialize` names has ended. It does not wait for an analysis that never finishes.
[[noreturn]] void serve_stdio();

}  // namespace pravo::lsp
