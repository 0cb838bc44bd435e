// Replaces tools/pravoc/lsp/transport.cpp. The one thread looks for input between messages and at cancellation points.
#include "tools/pravoc/lsp/transport.h"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdlib>

#include "tools/pravoc/lsp/client_link.h"
#include "tools/pravoc/lsp/server.h"
#include "tools/wasm/host.h"

namespace pravo::lsp {

namespace {

Inbox inbox;
ClientInput input(inbox);

// False if nothing has arrived.
bool receive(std::chrono::milliseconds wait) {
  static std::array<char, 65536> chunk;
  for (bool has_news = false;; has_news = true) {
    if (input.has_ended()) return has_news;
    const int size = wasm::receive(chunk.data(), chunk.size(), has_news ? 0 : static_cast<int>(wait.count()));
    if (size == 0) return has_news;
    if (size < 0)
      input.end();
    else
      input.receive({chunk.data(), static_cast<size_t>(size)});
  }
}

void watch_client() {
  static std::chrono::steady_clock::time_point next;
  const auto now = std::chrono::steady_clock::now();
  if (now < next) return;
  next = now + kLivenessPeriod;
  input.exit_if_abandoned(wasm::has_process_ended);
}

}  // namespace

void serve_stdio() {
  using std::chrono::milliseconds;
  poll_for_cancellation = [] {
    // Reading the clock takes longer than looking for input.
    constexpr unsigned kPollsPerWatch = 256;
    static unsigned polls = 0;
    receive({});
    if (++polls % kPollsPerWatch == 0) watch_client();
  };
  inbox.receive_with([](Inbox::Deadline deadline) {
    const milliseconds left =
        deadline ? std::chrono::ceil<milliseconds>(*deadline - std::chrono::steady_clock::now()) : kLivenessPeriod;
    if (!receive(std::clamp(left, {}, kLivenessPeriod))) watch_client();
  });
  std::_Exit(run_server(inbox, [](const std::string& body) { send_to_client(STDOUT_FILENO, body); }));
}

}  // namespace pravo::lsp
