#include "tools/pravoc/console/line_editor.h"

#include <histedit.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <unistd.h>
#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cwchar>

#include "ir/base/check.h"
#include "runtime/support/utf8_locale.h"

namespace pravo::cli {

namespace {

// libedit calls back into plain functions.
struct State {
  LineEditor::Completer completer;
  EditLine* editor = nullptr;
  History* history = nullptr;
  std::string prompt;
  sigset_t waiting_mask{};
  int tabs = 0;  // in a row
};
State* state = nullptr;

sigset_t only_signal(int signal) {
  sigset_t set;
  sigemptyset(&set);
  sigaddset(&set, signal);
  return set;
}

winsize window_size() {
  winsize size{};
  ::ioctl(STDOUT_FILENO, TIOCGWINSZ, &size);
  return size;
}

extern "C" char* current_prompt(EditLine*) { return state->prompt.data(); }

// Only interrupts the wait for a key.
extern "C" void wake_line_editor(int) {}

bool continues_character(char byte) { return (static_cast<unsigned char>(byte) & 0xC0U) == 0x80U; }

// 1 with a character; 0 at Ctrl-C and when the terminal is gone, which makes libedit give up the line.
extern "C" int read_key(EditLine* editor, wchar_t* key) {
  std::mbstate_t partial{};
  while (!Interrupts::any()) {
    const winsize before = window_size();
    pollfd terminal{STDIN_FILENO, POLLIN, 0};
    if (::ppoll(&terminal, 1, nullptr, &state->waiting_mask) < 0) {
      if (errno != EINTR) return 0;
      if (window_size().ws_col != before.ws_col) el_resize(editor);
      continue;
    }
    char byte = 0;
    const ssize_t count = ::read(STDIN_FILENO, &byte, 1);
    if (count < 0 && (errno == EINTR || errno == EAGAIN)) continue;
    if (count <= 0) return 0;
    // An incomplete character must not swallow the one after it.
    if (!continues_character(byte)) partial = {};
    const size_t length = std::mbrtowc(key, &byte, 1, &partial);
    if (length <= 1) {
      state->tabs = *key == L'\t' ? state->tabs + 1 : 0;
      return 1;
    }
    if (length == static_cast<size_t>(-1)) {
      partial = {};
      el_beep(editor);
    }
  }
  return 0;
}

void list_candidates(const std::vector<std::string>& candidates) {
  size_t width = 0;
  for (const std::string& candidate : candidates) width = std::max(width, candidate.size() + 2);
  const size_t screen = window_size().ws_col;
  const size_t columns = std::max<size_t>(1, (screen == 0 ? 80 : screen) / width);
  const size_t rows = (candidates.size() + columns - 1) / columns;
  std::string text = "\n";
  for (size_t row = 0; row < rows; ++row) {
    for (size_t i = row; i < candidates.size(); i += rows) {
      text += candidates[i];
      if (i + rows < candidates.size()) text.append(width - candidates[i].size(), ' ');
    }
    text += '\n';
  }
  std::fputs(text.c_str(), stdout);
}

// Whether the end of a line is in a quoted string, and not in an interpolation there.
bool ends_in_string(std::string_view line) {
  std::string open;  // `"` and `{`, innermost last
  for (size_t i = 0; i < line.size(); ++i) {
    if (!open.ends_with('"')) {
      if (line[i] == '"' || line[i] == '{') open += line[i];
      if (line[i] == '}' && !open.empty()) open.pop_back();
    } else if (line[i] == '\\' || line.substr(i).starts_with("$$") || line.substr(i).starts_with("%%")) {
      ++i;
    } else if (line[i] == '"') {
      open.pop_back();
    } else if (line.substr(i).starts_with("${") || line.substr(i).starts_with("%{")) {
      open += line[++i];
    }
  }
  return open.ends_with('"');
}

// The tab key completes as far as the candidates agree. Pressed again it lists them, as M-? does at once.
extern "C" unsigned char complete_at_cursor(EditLine* editor, wint_t key) {
  const LineInfo* info = el_line(editor);
  const std::string typed(info->buffer, info->cursor);
  // Inside a quoted string there is nothing to complete, and a pasted tab is part of the text.
  if (key == L'\t' && ends_in_string(typed)) {
    el_insertstr(editor, "\\t");
    return CC_REFRESH;
  }
  const size_t start = typed.find_last_of(" \t\n\"\\'`@$><=;|&{}()[]+*/%!?:,~") + 1;
  const std::string word = typed.substr(start);

  // While reading, Ctrl-C is let in only where it is waited for, and this may take its time.
  const sigset_t interrupt = only_signal(SIGINT);
  sigprocmask(SIG_UNBLOCK, &interrupt, nullptr);
  std::vector<std::string> candidates = state->completer(std::string_view(typed).substr(0, start), word);
  sigprocmask(SIG_BLOCK, &interrupt, nullptr);
  if (candidates.empty()) return CC_ERROR;
  std::sort(candidates.begin(), candidates.end());
  candidates.erase(std::unique(candidates.begin(), candidates.end()), candidates.end());

  if (key != L'?') {
    const std::string& first = candidates.front();
    const std::string& last = candidates.back();
    auto end = std::mismatch(first.begin(), first.end(), last.begin(), last.end()).first;
    while (end != first.begin() && end != first.end() && continues_character(*end)) --end;
    const std::string common(first.begin(), end);
    // It need not start with the word: `x.` may become `x[0]`.
    if (common.size() >= word.size() && common != word) {
      el_deletestr(editor,
                   static_cast<int>(word.size() - std::count_if(word.begin(), word.end(), continues_character)));
      el_insertstr(editor, common.c_str());
      return CC_REFRESH;
    }
    if (candidates.size() == 1) return CC_NORM;
    if (state->tabs < 2) return CC_ERROR;
  }
  list_candidates(candidates);
  return CC_REDISPLAY;
}

// Keys that shells have and libedit does not bind by itself.
constexpr const char* kLineEditorKeys[][2] = {
    {"^I", "pravoc-complete"},     {"\\e?", "pravoc-complete"},       {"^R", "em-inc-search-prev"},
    {"^W", "ed-delete-prev-word"}, {"^U", "vi-kill-line-prev"},       {"\\e[1~", "ed-move-to-beg"},
    {"\\e[4~", "ed-move-to-end"},  {"\\e[3~", "ed-delete-next-char"}, {"\\e[1;5C", "em-next-word"},
    {"\\e[1;5D", "ed-prev-word"},
};

// libedit inserts the end of an escape sequence that it does not know: function keys, and keys with modifiers.
void ignore_other_keys(EditLine* editor) {
  auto ignore = [&](const std::string& key) { el_set(editor, EL_BIND, ("\\e[" + key).c_str(), "ed-ignore", nullptr); };
  for (const char* modifier : {"", ";2", ";3", ";4", ";5", ";6", ";7", ";8"}) {
    for (int number = 2; number <= 24; ++number) ignore(std::to_string(number) + modifier + '~');
    if (*modifier == '\0') continue;
    for (const char last : std::string_view("ABCDFHPQRS")) ignore(std::string("1") + modifier + last);
  }
}

}  // namespace

LineEditor::LineEditor(Interrupts& interrupts, Completer completer) : interrupts_(interrupts) {
  PRAVOC_CHECK(state == nullptr);
  state = new State;
  state->completer = std::move(completer);
  const runtime::Utf8Locale utf8;  // libedit drops what the locale cannot encode
  state->history = history_init();
  state->editor = el_init("pravoc", stdin, stdout, stderr);
  PRAVOC_CHECK(state->history != nullptr && state->editor != nullptr);
  HistEvent event;
  ::history(state->history, &event, H_SETSIZE, 1000);
  ::history(state->history, &event, H_SETUNIQUE, 1);
  el_set(state->editor, EL_EDITOR, "emacs");
  el_set(state->editor, EL_HIST, ::history, state->history);
  el_set(state->editor, EL_PROMPT, current_prompt);
  el_set(state->editor, EL_GETCFN, read_key);
  // The wide form keeps the strings that it is given; the narrow one leaks copies of them.
  el_wset(state->editor, EL_ADDFN, L"pravoc-complete", L"Complete the name at the cursor", complete_at_cursor);
  ignore_other_keys(state->editor);
  for (const auto& [key, action] : kLineEditorKeys) el_set(state->editor, EL_BIND, key, action, nullptr);
  el_source(state->editor, nullptr);
  // ppoll wakes up in spite of SA_RESTART; other calls go on.
  struct sigaction resize {};
  resize.sa_handler = wake_line_editor;
  resize.sa_flags = SA_RESTART;
  sigaction(SIGWINCH, &resize, nullptr);
}

LineEditor::~LineEditor() {
  std::signal(SIGWINCH, SIG_DFL);
  el_end(state->editor);
  history_end(state->history);
  delete state;
  state = nullptr;
}

LineEditor::Line LineEditor::read(std::string_view prompt) {
  // The signal is let in only while waiting, so that it cannot come between the look at the count and the wait.
  const sigset_t interrupt = only_signal(SIGINT);
  sigprocmask(SIG_BLOCK, &interrupt, &state->waiting_mask);
  interrupts_.forget();
  state->prompt = prompt;
  const runtime::Utf8Locale utf8;
  el_resize(state->editor);
  if (::isatty(STDOUT_FILENO) == 1) {
    // libedit would leave line mode only after the prompt, and the terminal would echo what is typed in between.
    el_set(state->editor, EL_PREP_TERM, 1);
  } else {
    // With the output redirected, libedit leaves editing to the terminal and shows no prompt.
    std::fputs(state->prompt.c_str(), stdout);
    std::fflush(stdout);
  }

  Line out;
  int length = 0;
  const char* text = el_gets(state->editor, &length);
  if (interrupts_.any()) {
    out.kind = Line::Kind::Interrupted;
    const LineInfo* info = el_line(state->editor);
    out.text.assign(info->buffer, info->lastchar);
    std::fputs("^C\n", stdout);
  } else if (text == nullptr || length <= 0) {
    out.kind = Line::Kind::End;
  } else {
    out.text = text;
    if (out.text.ends_with('\n')) out.text.pop_back();
  }
  std::fflush(stdout);
  interrupts_.forget();
  sigprocmask(SIG_SETMASK, &state->waiting_mask, nullptr);
  return out;
}

void LineEditor::remember(const std::string& input) {
  HistEvent event;
  ::history(state->history, &event, H_ENTER, input.c_str());
}

}  // namespace pravo::cli
