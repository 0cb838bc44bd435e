#include "runtime/exec/apply/built_files.h"

#include <llvm/ADT/StringExtras.h>

#include <algorithm>
#include <filesystem>

#include "ir/diagnostics/runtime.h"
#include "passes/analysis/sources.h"
#include "runtime/exec/core/declared_block.h"
#include "runtime/plan/secret_flow.h"
#include "runtime/support/digest.h"
#include "runtime/support/file_io.h"

namespace pravo::runtime {

namespace {

struct BuiltFile {
  NodeIndex source = kNoNode;  // the block of its data source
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

// Whether the data source's `output_path` is among what the value is made of. What another object makes of the path,
// such as the key of an upload, is no longer a file.
bool gets_output_path(const Order& order, passes::ValuePart value, NodeIndex source) {
  if (source == kNoNode) return false;
  bool found = false;
  passes::Slice slice(order.modules, passes::Slice::Reach::Contents);
  slice.add(std::move(value));
  slice.run([&](const passes::ValuePart& part) {
    const OpKind kind = order.modules.body(part.module).inst(part.id).kind;
    if (part.module == order.graph[source].module && part.id == order.graph.info(source).inst) {
      const std::string_view read = part.attribute();
      found = found || read.empty() || read == "output_path";
    }
    return !found && kind != OpKind::Resource && kind != OpKind::Data;
  });
  return found;
}

bool names_file(const RunContext& context, const Value& value, const BuiltFile& file) {
  const auto normal = [&](std::string_view path) {
    return std::filesystem::absolute(context.environment.resolve(path)).lexically_normal();
  };
  bool found = false;
  value.walk([&](std::span<const PathStep>, const Value& one) {
    found = found || (one.kind() == ValueKind::String && one.as_string().ends_with(file.signs.back()) &&
                      normal(one.as_string()) == normal(file.path));
    return !found;
  });
  return found;
}

// Without dataflow: whether the change has the name of the file, or has its digest and runs a command.
bool mentions_file(const ResourceInfo& info, const InstanceChange& change, const BuiltFile& file) {
  return sends_file(change, file) ||
         (change.action != Action::Update && !info.provisioners.empty() && has_text_with(change.after, file.signs));
}

// The evidence that a change needs a file, in ascending order.
enum class FileUse : uint8_t {
  None,
  Weak,      // an update leaves the path as it is, or an object with the digest runs a command
  Possible,  // the path flows into a provisioner, or into a longer text
  SamePath,  // an argument equals the path, which a key in a bucket may do too
  Certain,   // it flows into such an argument, or the object would be destroyed before its create fails
};

FileUse use_by(const RunContext& context, NodeIndex block, const InstanceChange& change, const BuiltFile& file) {
  const Order& order = *context.order;
  const ResourceInfo& info = order.graph.info(block);
  const uint32_t module = order.graph[block].module;
  FileUse use = FileUse::None;
  for (const ProvisionerInfo& provisioner : info.provisioners) {
    if (change.action == Action::Update || provisioner.on_destroy) continue;
    if (has_text_with(change.after, file.signs)) use = std::max(use, FileUse::Weak);
    if (gets_output_path(order, {module, provisioner.config}, file.source)) use = FileUse::Possible;
  }
  const InstId arguments = order.modules.body(module).operand(info.inst, 0);
  for (size_t i = 0; i < change.after.length(); ++i) {
    const Value& argument = change.after.element(i);
    if (!has_text_with(argument, {&file.signs.back(), 1})) continue;
    const bool flows = gets_output_path(order, {module, arguments, {change.after.key(i).view()}}, file.source);
    FileUse own = flows && has_text_with(argument, {&file.path, 1}) ? FileUse::Possible : FileUse::None;
    if (names_file(context, argument, file))
      own = flows || is_replace(change.action) ? FileUse::Certain : FileUse::SamePath;
    use = std::max(use, sends_file(change, file) ? own : std::min(own, FileUse::Weak));
  }
  return use;
}

// kNoNode unless the change creates or updates a declared object.
NodeIndex written_block(const RunContext& context, const InstanceChange& change) {
  if (change.action == Action::NoOp || !change.after.is_compound()) return kNoNode;
  return declared_block(context.order->graph, change.address.resource);
}

// The change with the best evidence.
std::pair<FileUse, const InstanceChange*> user_of(const RunContext& context, const Plan& plan, const BuiltFile& file) {
  std::pair<FileUse, const InstanceChange*> best{FileUse::None, nullptr};
  for (const InstanceChange& change : plan.changes)
    if (const NodeIndex block = written_block(context, change); block != kNoNode)
      if (const FileUse use = use_by(context, block, change, file); use > best.first) best = {use, &change};
  return best;
}

std::map<std::string, BuiltFile> built_files_of(const RunContext& context, const Plan& plan) {
  std::map<std::string, BuiltFile> out;
  plan.prior.for_each([&](const StateResource& resource) {
    for (const StateInstance& instance : resource.instances)
      if (resource.address.mode == ResourceMode::Data && instance.current)
        if (std::optional<BuiltFile> file = built_file(*instance.current)) {
          file->source = declared_block(context.order->graph, resource.address);
          out[InstanceAddress{resource.address, instance.key}.to_string()] = std::move(*file);
        }
  });
  return out;
}

}  // namespace

std::map<std::string, std::string> used_built_files(const RunContext& context, const Plan& plan) {
  std::map<std::string, std::string> out;
  for (const auto& [address, file] : built_files_of(context, plan))
    for (const InstanceChange& change : plan.changes)
      if (const NodeIndex block = written_block(context, change);
          block != kNoNode && (mentions_file(context.order->graph.info(block), change, file) ||
                               use_by(context, block, change, file) >= FileUse::Possible))
        out[address] = file.md5;
  return out;
}

void check_built_files(const RunContext& context, const Plan& plan, Diagnostics& diags) {
  for (const auto& [address, file] : built_files_of(context, plan)) {
    const auto contents = read_file(context.environment.resolve(file.path));
    if (contents && llvm::toHex(md5(*contents), true) == file.md5) continue;
    const auto [use, user] = user_of(context, plan, file);
    // Most updates and commands work without the file. An upload of other contents would succeed, so less evidence
    // refuses it.
    if (use < (contents ? FileUse::Weak : FileUse::Possible)) continue;
    const bool is_refused = use >= (contents ? FileUse::SamePath : FileUse::Certain);
    Diagnostics found;
    found.emit({}, diag::FileChangedAfterPlan, fmt::format("the file that `{}` built", address))
        .note({}, fmt::format("it {}, and `{}` {} it", contents ? "has other contents" : "is missing",
                              user->address.to_string(), is_refused ? "uses" : "may use"))
        .help("copy the file at its `output_path` along with the plan, or run `pravoc plan` again");
    if (!is_refused) found.set_severity(Severity::Warning);
    diags.append(std::move(found));
  }
}

}  // namespace pravo::runtime
