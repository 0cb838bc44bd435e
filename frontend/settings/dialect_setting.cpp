#include "frontend/settings/dialect_setting.h"

#include <optional>
#include <string>

#include "frontend/hcl/parse.h"
#include "frontend/terraform/load/body.h"
#include "frontend/terraform/load/literal.h"

namespace pravo::settings {

std::optional<TextSetting> read_text_setting(std::string_view name, const SourceManager& sources, FileId file,
                                             Names& names, Diagnostics& diags) {
  const size_t errors = diags.error_count();
  hcl::SyntaxTree tree = hcl::parse_native(sources, file, diags);
  if (diags.error_count() > errors) return std::nullopt;
  Diagnostics of_other_settings;
  load::FileContext context{sources, names, of_other_settings, tree};
  const load::Body body = load::read_open_body(context, load::file_body(context));
  const load::Attribute* setting = body.find(names.find(name));
  const std::optional<std::string> text =
      setting == nullptr ? std::nullopt : load::constant_string(sources, setting->value, diags);
  if (!text) return std::nullopt;
  return TextSetting{*text, setting->value.range()};
}

}  // namespace pravo::settings
