#include "frontend/settings/workspace_setting.h"

#include "frontend/hcl/parse.h"
#include "frontend/settings/settings_schema.h"
#include "frontend/terraform/load/literal.h"
#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/load.h"

namespace pravo::settings {

std::optional<WorkspaceSetting> read_workspace_setting(const SourceManager& sources, FileId file, Names& names,
                                                       Diagnostics& diags) {
  const size_t errors = diags.error_count();
  hcl::SyntaxTree tree = hcl::parse_native(sources, file, diags);
  if (diags.error_count() > errors) return std::nullopt;
  load::FileContext context{sources, names, diags, tree};
  std::optional<WorkspaceSetting> found;
  for (const load::Attribute& setting : load::read_open_body(context, load::file_body(context)).attributes) {
    const std::string_view name = names.text(setting.name.id);
    if (name == "dialect" || name == "accept_version" || name == "exclude" || name == "external_states" ||
        name == "public_names" || name == "secret_names")
      continue;
    if (name != "workspace_tag") {
      const std::string place = place_of_setting(name);
      diags.emit(setting.range, diag::UnknownArgument, name, "the settings file")
          .help(!place.empty()
                    ? place
                    : "its arguments are `accept_version`, `dialect`, `exclude`, `external_states`, `public_names`, "
                      "`secret_names` and `workspace_tag`");
    } else if (const std::optional<std::string> tag = load::constant_string(sources, setting.value, diags)) {
      if (tag->empty() || tag->find_first_of("= ") != std::string::npos)
        diags.emit(setting.range, diag::WorkspaceTag, "`workspace_tag` must be the name of a tag, such as \"stage\"");
      found = WorkspaceSetting{*tag, setting.range};
    }
  }
  return diags.error_count() > errors ? std::nullopt : found;
}

}  // namespace pravo::settings
