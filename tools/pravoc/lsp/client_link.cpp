#include "tools/pravoc/lsp/client_link.h"

#include <cstdlib>
#include <limits>
#include <utility>

#include "ir/diagnostics/commands.h"
#include "runtime/support/file_io.h"
#include "tools/pravoc/report/report.h"

namespace pravo::lsp {

// Destructors would race with the other thread, and the server holds nothing that must be saved.
void exit_without_client(const char* reason) {
  cli::Session session;
  cli::report_error(session, diag::ClientDisconnected.kind, reason);
  std::_Exit(1);
}

void send_to_client(int output, const std::string& body) {
  if (!runtime::write_all(output, frame_header(body.size()) + body))
    exit_without_client("the client has closed the output");
}

void ClientInput::receive(std::string_view bytes) {
  frames_.append(bytes);
  while (const std::optional<Frame> frame = frames_.next())
    deliver(frame->error.empty() ? parse_message(frame->body)
                                 : Message{.error = {ErrorCode::ParseError, std::string(frame->error)}});
}

void ClientInput::deliver(Message message) {
  const Json& process = member(message.params, "processId");
  if (message.method == "initialize" && !process_ && process.is_number_unsigned() && process > 0 &&
      process <= std::numeric_limits<int>::max())
    process_ = process.get<int>();
  const bool is_last = message.method == "exit";
  inbox_.push(std::move(message));
  if (is_last) end();
}

void ClientInput::end() {
  // For the messages that were received before.
  constexpr std::chrono::seconds kDrainTime{3};
  inbox_.close();
  deadline_ = std::chrono::steady_clock::now() + kDrainTime;
}

void ClientInput::exit_if_abandoned(llvm::function_ref<bool(int process)> has_process_ended) const {
  if (process_ && has_process_ended(*process_)) exit_without_client("the client's process has ended");
  if (deadline_ && std::chrono::steady_clock::now() > *deadline_) exit_without_client("the input has ended");
}

}  // namespace pravo::lsp
