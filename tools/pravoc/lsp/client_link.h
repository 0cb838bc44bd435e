// What each transport does with the bytes of a client, and when it gives up on that client.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>

#include <llvm/ADT/STLFunctionalExtras.h>

#include "tools/pravoc/lsp/framing.h"
#include "tools/pravoc/lsp/inbox.h"

namespace pravo::lsp {

// How often a transport calls exit_if_abandoned() while nothing happens.
inline constexpr std::chrono::milliseconds kLivenessPeriod{500};

[[noreturn]] void exit_without_client(const char* reason);

void send_to_client(int output, const std::string& body);

class ClientInput {
 public:
  explicit ClientInput(Inbox& inbox) : inbox_(inbox) {}

  void receive(std::string_view bytes);
  void end();
  bool has_ended() const { return deadline_.has_value(); }
  // Ends this process if the client's has ended, or if the input ended a while ago.
  void exit_if_abandoned(llvm::function_ref<bool(int process)> has_process_ended) const;

 private:
  void deliver(Message message);

  Inbox& inbox_;
  FrameReader frames_;
  std::optional<int> process_;
  std::optional<std::chrono::steady_clock::time_point> deadline_;
};

}  // namespace pravo::lsp
