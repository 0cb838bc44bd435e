#include "tools/pravoc/lsp/explanations.h"

#include <algorithm>
#include <filesystem>
#include <map>

#include <fmt/format.h>

#include "runtime/provider/schema_cache.h"
#include "tools/pravoc/lsp/uri.h"
#include "tools/pravoc/report/diagnostic_pages.h"

namespace pravo::lsp {

namespace {

std::optional<std::string> write_explanation(std::string_view id) {
  const std::string cache = provider::cache_directory(Environment());
  const auto pages = cli::diagnostic_pages();
  const auto page = std::ranges::find(pages, id, &cli::DiagnosticPage::id);
  if (!cache.starts_with('/') || page == pages.end()) return std::nullopt;
  const std::filesystem::path path = fmt::format("{}/diagnostics/{}.md", cache, id);
  std::error_code ignored;
  std::filesystem::create_directories(path.parent_path(), ignored);
  if (!provider::replace_file(path, cli::without_links(page->text))) return std::nullopt;
  return uri_of_path(path.string());
}

}  // namespace

const std::optional<std::string>& explanation_uri(std::string_view id) {
  static std::map<std::string, std::optional<std::string>> written;
  const auto [at, is_new] = written.try_emplace(std::string(id));
  if (is_new) at->second = write_explanation(id);
  return at->second;
}

}  // namespace pravo::lsp
