#include "tools/driver/check/undeclared_secrets.h"

#include <map>

#include <llvm/ADT/STLExtras.h>
#include <llvm/ADT/SmallVector.h>
#include <llvm/ADT/StringExtras.h>

#include "ir/base/secret_literals.h"
#include "tools/driver/check/migration_reads.h"

namespace pravo::driver {

namespace {

bool mentions_secret(llvm::StringRef text) {
  llvm::SmallVector<llvm::StringRef> words;
  llvm::SplitString(text, words, " \t\r\n\"',{}[]<>:=/.;");
  return llvm::any_of(words, [](llvm::StringRef word) { return may_name_secret(word); });
}

bool is_random_or_login_url(llvm::StringRef text) {
  return looks_secret("", text) || text.split("://").second.contains('@');
}

// As in `{ name = "DB_PASSWORD", value = "..." }`.
bool is_named_secret_entry(const Value& entry) {
  return llvm::any_of(entry.elements(), [](const Value& field) {
    return field.kind() == ValueKind::String && may_name_secret(field.as_string());
  });
}

// Keys stay unmarked, so that findings can name instances.
Value mark_secret_leaves(const Value& value, bool is_secret) {
  if (value.kind() == ValueKind::String || value.kind() == ValueKind::Number) {
    is_secret = is_secret || (value.kind() == ValueKind::String && is_random_or_login_url(value.as_string()));
    return is_secret ? value.with_marks(MarkSet::Sensitive) : value;
  }
  if (!value.is_compound()) return value;
  const bool has_keys = value.kind() == ValueKind::Object || value.kind() == ValueKind::Map;
  std::vector<Value> parts;
  bool changed = false;
  for (size_t i = 0; i < value.length(); ++i) {
    const std::string_view key = has_keys ? value.key(i).view() : "";
    const bool is_named =
        may_name_secret(key) || (llvm::StringRef(key).equals_insensitive("value") && is_named_secret_entry(value));
    parts.push_back(mark_secret_leaves(value.element(i), is_secret || is_named));
    changed = changed || parts.back().bits() != value.element(i).bits();
  }
  if (!changed) return value;
  const Value marked = value.kind() == ValueKind::Object  ? Value::object(value.keys(), std::move(parts))
                       : value.kind() == ValueKind::Tuple ? Value::tuple(std::move(parts))
                       : value.kind() == ValueKind::Map
                           ? Value::map(value.type().element(), value.keys(), std::move(parts))
                       : value.kind() == ValueKind::Set ? Value::set(value.type().element(), std::move(parts))
                                                        : Value::list(value.type().element(), std::move(parts));
  return marked.with_marks(value.marks());
}

class UndeclaredSecretMarker {
 public:
  explicit UndeclaredSecretMarker(const Program& program) : program_(&program) {}

  Value operator()(const ModuleBody& body, InstId id, ValueRefs operands, const Value& value) {
    const Inst& inst = body.inst(id);
    if (inst.kind == OpKind::Each) return mark_secret_leaves(value, false);
    if (inst.kind == OpKind::Index)
      return operands[1]->kind() == ValueKind::String ? selected(operands[1]->as_string(), value) : value;
    if (inst.kind == OpKind::Attr) return selected(name_of(inst), value);
    if (inst.kind == OpKind::Variable || inst.kind == OpKind::Local)
      return mark_secret_leaves(value, may_name_secret(name_of(inst)));
    const std::optional<FunctionId> function = function_of(inst);
    if (!function || operands.empty() || operands[0]->kind() != ValueKind::String) return value;
    if (function == FunctionId::File || function == FunctionId::Filebase64 || function == FunctionId::Templatefile)
      return of_file(operands[0]->as_string(), value);
    if (function == FunctionId::Jsondecode || function == FunctionId::Yamldecode)
      return decoded(operands[0]->as_string(), function_of(body.inst(body.operand(id, 0))) == FunctionId::File, value);
    return value;
  }

 private:
  struct FileText {
    Str text;  // held, so that no other string gets its address
    bool has_secret_path = false;
    bool is_declared = false;  // it had a mark already
  };

  std::string_view name_of(const Inst& inst) const { return program_->text(NameId(inst.payload)); }
  std::optional<FunctionId> function_of(const Inst& inst) const {
    return inst.kind == OpKind::Call ? find_function(name_of(inst)) : std::nullopt;
  }

  static Value selected(std::string_view name, const Value& value) {
    const bool is_secret = may_name_secret(name);
    return is_secret || value.is_scalar() ? mark_secret_leaves(value, is_secret) : value;
  }

  Value of_file(std::string_view path, const Value& value) {
    if (value.kind() != ValueKind::String) return value;
    const llvm::StringRef text = value.as_string();
    FileText& file = files_[text.data()];
    file.text = value.as_str();
    file.has_secret_path |= mentions_secret(path);
    file.is_declared |= any(value.marks());
    const bool is_one_word = text.trim().find_first_of(" \t\r\n") == llvm::StringRef::npos;
    return file.has_secret_path || is_one_word || mentions_secret(text) || is_random_or_login_url(text)
               ? value.with_marks(MarkSet::Sensitive)
               : value;
  }

  // The structure of a file tells better than its text which parts are secret.
  Value decoded(std::string_view text, bool is_file, const Value& value) const {
    const auto file = is_file ? files_.find(text.data()) : files_.end();
    if (file == files_.end() || file->second.is_declared || !value.is_compound())
      return mark_secret_leaves(value, false);
    return mark_secret_leaves(value.without_deep_marks(MarkSet::Sensitive), file->second.has_secret_path);
  }

  const Program* program_;
  std::map<const char*, FileText> files_;
};

}  // namespace

runtime::ValueMarker undeclared_secret_marker(const Program& program) { return UndeclaredSecretMarker(program); }

}  // namespace pravo::driver
