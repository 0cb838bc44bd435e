#include "tools/pravoc/report/diagnostic_pages.h"

#include <algorithm>

#include <fmt/format.h>

namespace pravo::cli {

namespace {

// Counting the letters of all pages would exceed Clang's limit on the steps of a constant.
constexpr DiagnosticPage kPages[] = {
#define PRAVO_DIAGNOSTIC_PAGE(id, text) {id, {text, sizeof(text) - 1}},
#include "diagnostic_pages.inc"
#undef PRAVO_DIAGNOSTIC_PAGE
    {"", ""}};

}  // namespace

std::span<const DiagnosticPage> diagnostic_pages() { return kPages; }

std::string without_links(std::string_view text) {
  std::string out;
  for (size_t middle = 0; (middle = text.find("](")) != std::string_view::npos;) {
    const size_t begin = text.rfind('[', middle);
    const size_t end = text.find(')', middle);
    if (begin == std::string_view::npos || end == std::string_view::npos) break;
    const std::string_view target = text.substr(middle + 2, end - middle - 2);
    if (target.find(".md") == std::string_view::npos) {
      out += text.substr(0, end + 1);
    } else {
      out.append(text.substr(0, begin)).append(text.substr(begin + 1, middle - begin - 1));
      if (target.starts_with("../")) out += fmt::format(" (docs/{})", target.substr(3));
    }
    text.remove_prefix(end + 1);
  }
  return out.append(text);
}

std::string page_title(std::string_view text) {
  text.remove_prefix(std::min(text.find('\n'), text.size()));
  text.remove_prefix(std::min(text.find_first_not_of('\n'), text.size()));
  text = text.substr(0, text.find("\n\n"));
  std::string out;
  for (size_t i = 0; i < text.size(); ++i) {
    bool blank = text[i] == '\n' || text[i] == ' ';
    if (blank && out.ends_with('.') && !out.ends_with("e.g.") && !out.ends_with("i.e.") && !out.ends_with("...")) break;
    out += blank ? ' ' : text[i];
  }
  if (out.ends_with('.') || out.ends_with(':')) out.pop_back();
  return out;
}

}  // namespace pravo::cli
