#include "runtime/backend/lock_info.h"

#include <fmt/format.h>

#include "runtime/provider/terraform_version.h"
#include "runtime/support/json_fields.h"
#include "runtime/support/json_members.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

std::string format_lock_info(const LockInfo& info, std::string_view path) {
  JsonMembers members;
  members.text("ID", info.id);
  members.text("Operation", info.operation);
  members.text("Info", info.job);
  members.text("Who", info.who);
  members.text("Version", kTerraformVersion);
  members.text("Created", info.created);
  members.text("Path", path);
  members.optional_text("PravoLease", info.lease);
  members.optional_text("PravoRenewed", info.renewed);
  return members.object();
}

LockInfo parse_lock_info(std::string_view text) {
  LockInfo info;
  JsonReader reader(text);
  read_text_fields(reader, {{"ID", info.id},
                            {"Operation", info.operation},
                            {"Who", info.who},
                            {"Created", info.created},
                            {"Info", info.job},
                            {"PravoLease", info.lease},
                            {"PravoRenewed", info.renewed}});
  // Terraform writes other things into `Info`.
  if (!info.job.starts_with("http")) info.job.clear();
  return info;
}

void note_holder(Diagnostics::Builder& report, const LockInfo& holder) {
  const auto note = [&](const std::string& text) { report.note({}, visible_line(text)); };
  if (!holder.id.empty() && holder.created.empty())
    note(fmt::format("held by {}, id {}", holder.who, holder.id));
  else if (!holder.id.empty())
    note(fmt::format("held by {} since {} for {}, id {}", holder.who, holder.created, holder.operation, holder.id));
  else if (!holder.who.empty())
    note(fmt::format("held by {} since {}", holder.who, holder.created));
  if (!holder.renewed.empty()) note("its last sign of life was at " + holder.renewed);
  if (!holder.job.empty()) note("its CI job is " + holder.job);
}

}  // namespace pravo::runtime
