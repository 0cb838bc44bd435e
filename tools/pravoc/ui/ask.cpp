#include "tools/pravoc/ui/ask.h"

#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <iostream>
#include <map>
#include <memory>

#include <fmt/format.h>
#include <poll.h>
#include <termios.h>
#include <unistd.h>

#include "tools/pravoc/process/interrupts.h"
#include "tools/pravoc/terminal/input_lines.h"

namespace pravo::cli {

namespace {

termios g_before_hiding;  // for the handler of signals

extern "C" void show_again_and_end(int signal) {
  ::tcsetattr(STDIN_FILENO, TCSANOW, &g_before_hiding);
  std::signal(signal, SIG_DFL);
  ::raise(signal);
}

// The terminal does not echo while this lives.
class HiddenInput {
 public:
  HiddenInput() {
    if (::tcgetattr(STDIN_FILENO, &g_before_hiding) != 0) return;
    active_ = true;
    for (int i = 0; i < 2; ++i) old_[i] = std::signal(kSignals[i], show_again_and_end);
    termios quiet = g_before_hiding;
    quiet.c_lflag &= ~static_cast<tcflag_t>(ECHO);
    ::tcsetattr(STDIN_FILENO, TCSAFLUSH, &quiet);
  }
  ~HiddenInput() {
    if (!active_) return;
    // What was typed or pasted after the answer belongs to the next question.
    ::tcsetattr(STDIN_FILENO, TCSANOW, &g_before_hiding);
    for (int i = 0; i < 2; ++i) std::signal(kSignals[i], old_[i]);
  }
  HiddenInput(const HiddenInput&) = delete;
  HiddenInput& operator=(const HiddenInput&) = delete;

 private:
  static constexpr int kSignals[2] = {SIGINT, SIGTERM};
  void (*old_[2])(int) = {nullptr, nullptr};
  bool active_ = false;
};

// False after an interrupt. One that comes just before a read, or to another thread, would not end that read, and the
// run would keep its lock.
bool wait_for_answer() {
  constexpr int kIntervalMs = 100;
  pollfd input{STDIN_FILENO, POLLIN, 0};
  while (interrupt_count() == 0)
    if (const int ready = ::poll(&input, 1, kIntervalMs); ready > 0 || (ready < 0 && errno != EINTR)) return true;
  return false;
}

}  // namespace

std::optional<std::string> read_answer(const std::function<void()>& prompt, bool hidden) {
  std::optional<HiddenInput> hide;
  if (hidden) hide.emplace();
  prompt();
  std::string line;
  if (!wait_for_answer() || read_line(std::cin, line) != InputEnd::None) return std::nullopt;
  return line;
}

frontend::InputAsker variable_asker(Session& session, bool allowed) {
  // Terraform's TF_INPUT: `0` or `false` forbids questions.
  if (const char* input = std::getenv("TF_INPUT"))
    if (std::string_view(input) == "0" || std::string_view(input) == "false") allowed = false;
  if (!allowed || ::isatty(STDIN_FILENO) == 0) return {};
  // Loading may need a value before the run asks for it. It needs no secret, so none is kept.
  auto answers = std::make_shared<std::map<std::string, std::string>>();
  return [&session, answers](const frontend::InputQuestion& variable) -> std::optional<std::string> {
    if (const auto known = answers->find(variable.address); known != answers->end()) return known->second;
    const bool hidden = variable.secret;
    std::string question = session.out().paint(Style::Bold, variable.address) + "\n";
    if (variable.description) question += fmt::format("  {}\n", printable(*variable.description));
    std::optional<std::string> answer = read_answer(
        [&] {
          session.out().write(fmt::format("{}\n  Enter a value{}: ", question, hidden ? " (input is hidden)" : ""));
        },
        hidden);
    session.out().write(hidden || !answer ? "\n\n" : "\n");
    if (answer && !hidden) answers->emplace(variable.address, *answer);
    return answer;
  };
}

}  // namespace pravo::cli
