#include "frontend/settings/dialect_setting.h"

#include <optional>
#include <string>

#include "frontend/hcl/parse.h"
#include "frontend/terraform/load/body.h"
#include "frontend/terraform/load/literal.h"
#include "ir/diagnostics/dialect.h"

namespace pravo::settings {

Dialect read_dialect_setting(const SourceManager& sources, FileId file, Names& names, Diagnostics& diags) {
  const size_t errors = diags.error_count();
  hcl::SyntaxTree tree = hcl::parse_native(sources, file, diags);
  if (diags.error_count() > errors) return Dialect::NotChosen;
  Diagnostics of_other_settings;
  load::FileContext context{sources, names, of_other_settings, tree};
  const load::Body body = load::read_open_body(context, load::file_body(context));
  const load::Attribute* setting = body.find(names.find("dialect"));
  const std::optional<std::string> keyword =
      setting == nullptr ? std::nullopt : load::constant_string(sources, setting->value, diags);
  if (!keyword) return Dialect::NotChosen;
  const std::optional<Dialect> dialect = parse_dialect(*keyword);
  if (!dialect) diags.emit(setting->value.range(), diag::InvalidDialect, load::quoted(*keyword));
  return dialect.value_or(Dialect::NotChosen);
}

}  // namespace pravo::settings
