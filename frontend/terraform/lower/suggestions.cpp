#include "frontend/terraform/lower/suggestions.h"

#include <string>

#include <fmt/format.h>

#include "frontend/terraform/load/address.h"

namespace pravo::lower {

void suggest_name(Diagnostics::Builder builder, const SourceManager& sources, SourceRange range, std::string_view name,
                  std::string_view meant, std::string_view before) {
  if (meant.empty()) return;
  builder.help(fmt::format("did you mean `{}{}`?", before, meant));
  // A quoted name may be written with escapes.
  const size_t at = range.valid() ? sources.text(range).rfind(name) : std::string_view::npos;
  if (at == std::string_view::npos || !load::is_identifier(meant)) return;
  const uint32_t begin = range.begin + static_cast<uint32_t>(at);
  builder.fix({range.file, begin, begin + static_cast<uint32_t>(name.size())}, std::string(meant),
              fmt::format("write `{}{}`", before, meant));
}

}  // namespace pravo::lower
