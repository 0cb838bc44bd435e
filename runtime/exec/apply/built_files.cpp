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

// Null if there is none. A command may use only the digest, so its file need not exist.
const InstanceChange* user_of(const RunContext& context, const Plan& plan, const BuiltFile& file,
                              bool counts_commands) {
  const passes::DependencyGraph& graph = context.order->graph;
  const auto user = std::ranges::find_if(plan.changes, [&](const InstanceChange& change) {
    const NodeIndex block = declared_block(graph, change.address.resource);
    if (change.action == Action::NoOp || !change.after.is_compound() || block == kNoNode) return false;
    const bool runs_command = change.action != Action::Update && !graph.info(block).provisioners.empty();
    return sends_file(change, file) || (counts_commands && runs_command && has_text_with(change.after, file.signs));
  });
  return user == plan.changes.end() ? nullptr : &*user;
}

std::map<std::string, BuiltFile> built_files_of(const Plan& plan) {
  std::map<std::string, BuiltFile> out;
  plan.prior.for_each([&](const StateResource& resource) {
    for (const StateInstance& instance : resource.instances)
      if (resource.address.mode == ResourceMode::Data && instance.current)
        if (std::optional<BuiltFile> file = built_file(*instance.current))
          out[InstanceAddress{resource.address, instance.key}.to_string()] = std::move(*file);
  });
  return out;
}

}  // namespace

std::map<std::string, std::string> used_built_files(const RunContext& context, const Plan& plan) {
  std::map<std::string, std::string> out;
  for (const auto& [address, file] : built_files_of(plan))
    if (user_of(context, plan, file, true) != nullptr) out[address] = file.md5;
  return out;
}

void check_built_files(const RunContext& context, const Plan& plan, Diagnostics& diags) {
  for (const auto& [address, file] : built_files_of(plan)) {
    FileError ignored;
    const std::optional<std::string> contents = read_file(context.environment.resolve(file.path), ignored);
    if (contents && llvm::toHex(md5(*contents), true) == file.md5) continue;
    if (const InstanceChange* user = user_of(context, plan, file, contents.has_value()))
      diags.emit({}, diag::FileChangedAfterPlan, fmt::format("the file that `{}` built", address))
          .note({}, fmt::format("it {}, and `{}` uses it", contents ? "has other contents" : "is missing",
                                user->address.to_string()))
          .help("copy the file at its `output_path` along with the plan, or run `pravoc plan` again");
  }
}

}  // namespace pravo::runtime
