#include "tools/pravoc/console/completion.h"

#include <algorithm>

#include <fmt/format.h>

#include "frontend/hcl/char_class.h"
#include "frontend/terraform/load/address.h"
#include "ir/functions/functions.h"
#include "ir/program/address.h"
#include "tools/pravoc/terminal/terminal.h"

namespace pravo::cli {

namespace {

class Completer {
 public:
  Completer(const Program& program, const ModuleBody& module, std::string_view word, OutlineOf outline_of)
      : program_(program), module_(module), word_(word), outline_of_(outline_of) {
    size_t dot = word.rfind('.');
    if (dot == std::string_view::npos || dot < word.rfind(']') + 1) return;
    base_ = word.substr(0, dot);
    prefix_ = word.substr(0, dot + 1);
  }

  std::vector<std::string> run() {
    // Behind what is no reference, such as a call.
    if (word_.starts_with('.')) return {};
    if (base_.empty()) roots(module_);
    if (base_ == "var")
      for (const VariableInfo& variable : module_.variables) add(program_.text(variable.name));
    if (base_ == "local")
      for (const auto& [inst, name] : module_.hints)
        if (module_.inst(inst).kind == OpKind::Local) add(program_.text(name));
    if (base_ == "path")
      for (std::string_view name : {"cwd", "module", "root"}) add(name);
    if (base_ == "terraform")
      for (std::string_view name : {"applying", "workspace"}) add(name);
    for (const ModuleCallInfo& call : module_.calls) {
      if (base_ == "module")
        add(program_.text(call.name));
      else if (key_kind(module_, call.expand) != InstanceKey::Kind::None &&
               base_ == fmt::format("module.{}", program_.text(call.name)))
        repeated_ = true;
    }
    for (const ResourceInfo& resource : module_.resources) this->resource(resource);
    // What is no value itself was completed above.
    if (base_.find_first_of(".[") != std::string_view::npos && found_.empty())
      if (std::optional<Outline> outline = outline_of_(base_)) parts(*outline);
    std::sort(found_.begin(), found_.end());
    found_.erase(std::unique(found_.begin(), found_.end()), found_.end());
    return std::move(found_);
  }

 private:
  void add(std::string_view name, std::string_view behind = "") {
    std::string whole = fmt::format("{}{}{}", prefix_, name, behind);
    if (whole.starts_with(word_)) found_.push_back(std::move(whole));
  }

  void roots(const ModuleBody& root) {
    // A prompt plans nothing.
    for (const FunctionInfo& info : all_functions())
      if (info.purity != Purity::PlanClock) add(info.name, "(");
    add("type", "(");
    for (std::string_view word : {"true", "false", "null", "for"}) add(word);
    for (std::string_view object : {"path", "terraform"}) add(object, ".");
    if (!root.variables.empty()) add("var", ".");
    if (!root.calls.empty()) add("module", ".");
    for (const auto& [inst, name] : root.hints)
      if (root.inst(inst).kind == OpKind::Local) return add("local", ".");
  }

  void resource(const ResourceInfo& resource) {
    if (resource.mode == ResourceMode::Action) return;
    std::string_view type = program_.text(resource.type);
    std::string_view name = program_.text(resource.name);
    std::string_view mode = resource.mode == ResourceMode::Managed ? "" : resource_mode_text(resource.mode);
    std::string first = mode.empty() ? std::string(type) : fmt::format("{}.{}", mode, type);
    if (base_.empty()) add(mode.empty() ? type : mode, ".");
    if (!mode.empty() && base_ == mode) add(type, ".");
    if (base_ == first) add(name);
    if (key_kind(module_, resource.expand) != InstanceKey::Kind::None && base_ == fmt::format("{}.{}", first, name))
      repeated_ = true;
  }

  void parts(const Outline& outline) {
    if (outline.type.kind() == TypeKind::Object) keys(outline.type.keys());
    if (!outline.value || outline.value->is_null() || any(outline.value->marks())) return;
    const Value& value = *outline.value;
    if (value.is_keyed()) {
      keys(value.keys());
    } else if (value.kind() == ValueKind::List || value.kind() == ValueKind::Tuple) {
      constexpr size_t kMostIndexes = 100;
      for (size_t i = 0; i < std::min(value.elements().size(), kMostIndexes); ++i) add_index(fmt::format("{}", i));
    }
  }

  void keys(const KeySet& keys) {
    for (const Str& key : keys.all()) {
      if (!repeated_ && load::is_identifier(key.view()))
        add(key.view());
      else
        add_index(format_value(Value::string(key.view())));
    }
  }

  // In place of the dot, behind which nothing may have been typed yet.
  void add_index(std::string_view key) {
    if (word_ == prefix_ && printable(key) == key) found_.push_back(fmt::format("{}[{}]", base_, key));
  }

  const Program& program_;
  const ModuleBody& module_;
  std::string_view word_;
  OutlineOf outline_of_;
  std::string_view base_;    // what stands before the last dot
  std::string_view prefix_;  // the same with the dot
  bool repeated_ = false;    // by count or for_each: instances are named by an index
  std::vector<std::string> found_;
};

}  // namespace

std::string_view reference_at_end(std::string_view line) {
  size_t begin = line.size();
  while (begin > 0) {
    const char c = line[begin - 1];
    if (hcl::is_identifier_byte(c) || (c & 0x80) != 0 || c == '.' || c == ':') {
      --begin;
      continue;
    }
    if (c != ']') break;
    // Brackets in the key's text do not count, and there are no escaped quotes in keys that somebody types.
    size_t open = begin - 1;
    bool quoted = false;
    unsigned depth = 1;
    while (depth > 0 && open > 0) {
      const char inner = line[--open];
      if (inner == '"') quoted = !quoted;
      if (!quoted && inner == ']') ++depth;
      if (!quoted && inner == '[') --depth;
    }
    if (depth > 0) break;
    begin = open;
  }
  return line.substr(begin);
}

std::vector<std::string> complete(const Program& program, std::string_view word, OutlineOf outline_of,
                                  ModuleId module) {
  return Completer(program, program.body(module), word, outline_of).run();
}

}  // namespace pravo::cli
