#include "runtime/exec/apply/built_files.h"

#include <llvm/ADT/StringExtras.h>

#include <algorithm>
#include <filesystem>

#include "ir/diagnostics/runtime.h"
#include "runtime/exec/core/declared_block.h"
#include "runtime/plan/secret_flow.h"
#include "runtime/support/digest.h"
#include "runtime/support/file_io.h"

namespace pravo::runtime {

namespace {

struct BuiltFile {
  std::string path;
  std::string md5;
  std::vector<std::string> signs;  // its name and its digests
};

std::optional<BuiltFile> built_file(const InstanceObject& object) {
  const Value data = object.value ? *object.value : json_document(object.attributes_json);
  BuiltFile out;
  for (size_t i = 0; data.is_compound() && i < data.length(); ++i) {
    const llvm::StringRef name = data.key(i).view();
    const std::string text = std::string_view(name).starts_with("output_") ? scalar_text(data.element(i)) : "";
    if (name == "output_path") out.path = text;
    if (name == "output_md5") out.md5 = text;
    if (!text.empty() && (name.contains("sha") || name.contains("md5"))) out.signs.push_back(text);
  }
  if (out.path.empty() || out.md5.empty()) return std::nullopt;
  out.signs.push_back(std::filesystem::path(out.path).filename());
  return out;
}

bool has_text_with(const Value& value, std::span<const std::string> parts) {
  bool found = false;
  value.walk([&](std::span<const PathStep>, const Value& one) {
    const auto is_in = [&](const std::string& part) { return llvm::StringRef(one.as_string()).contains(part); };
    found = found || (one.kind() == ValueKind::String && std::ranges::any_of(parts, is_in));
    return !found;
  });
  return found;
}

// An update of a function's memory does not upload its code, and must work without the archive.
bool sends_file(const InstanceChange& change, const BuiltFile& file) {
  if (!has_text_with(change.after, {&file.signs.back(), 1})) return false;
  if (change.action != Action::Update) return true;
  for (size_t i = 0; i < change.after.length(); ++i)
    if (const Value& planned = change.after.element(i);
        !planned.equals_raw(change.before.element(i)) && has_text_with(planned, file.signs))
      return true;
  return false;
}

void check_built_file(const RunContext& context, const Plan& plan, const InstanceAddress& data, const BuiltFile& file,
                      Diagnostics& diags) {
  FileError ignored;
  const std::optional<std::string> contents = read_file(context.environment.resolve(file.path), ignored);
  if (contents && llvm::toHex(md5(*contents), true) == file.md5) return;
  const passes::DependencyGraph& graph = context.order->graph;
  const auto user = std::ranges::find_if(plan.changes, [&](const InstanceChange& change) {
    const NodeIndex block = declared_block(graph, change.address.resource);
    if (change.action == Action::NoOp || !change.after.is_compound() || block == kNoNode) return false;
    // A command may use only the digest, but must not find an outdated file.
    const bool runs_command = change.action != Action::Update && !graph.info(block).provisioners.empty();
    return sends_file(change, file) || (contents && runs_command && has_text_with(change.after, file.signs));
  });
  if (user == plan.changes.end()) return;
  diags.emit({}, diag::FileChangedAfterPlan, fmt::format("the file that `{}` built", data.to_string()))
      .note({}, fmt::format("it {}, and `{}` uses it", contents ? "has other contents" : "is missing",
                            user->address.to_string()))
      .help("copy the file at its `output_path` along with the plan, or run `pravoc plan` again");
}

}  // namespace

void check_built_files(const RunContext& context, const Plan& plan, Diagnostics& diags) {
  for (const StateResource* resource : plan.prior.address_order())
    for (const StateInstance& instance : resource->instances)
      if (resource->address.mode == ResourceMode::Data && instance.current)
        if (const std::optional<BuiltFile> file = built_file(*instance.current))
          check_built_file(context, plan, {resource->address, instance.key}, *file, diags);
}

}  // namespace pravo::runtime
