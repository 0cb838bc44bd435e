#include "frontend/terraform/load/encryption_sources.h"

#include <algorithm>

#include "frontend/hcl/foreign_text.h"
#include "frontend/hcl/parse.h"
#include "frontend/terraform/load/file_names.h"
#include "frontend/terraform/load/parse_files.h"
#include "frontend/terraform/load/static_expr.h"
#include "ir/base/trim.h"
#include "ir/diagnostics/encryption.h"

namespace pravo::load {

namespace {

// `main` of `dir/main.tf.json`.
std::string_view configuration_stem(std::string_view name) {
  name.remove_prefix(name.rfind('/') + 1);
  if (name.ends_with(".json")) name.remove_suffix(std::string_view(".json").size());
  return name.substr(0, name.rfind('.'));
}

void add_expressions(const Body& body, std::vector<Expr>& out) {
  for (const Attribute& attribute : body.attributes) out.push_back(attribute.value);
  for (const Block& block : body.blocks) add_expressions(block.body, out);
}

std::vector<Expr> expressions_of(const EncryptionBlock& settings) {
  std::vector<Expr> out;
  auto add_target = [&](const EncryptionTarget& target) {
    if (target.method) out.push_back(target.method);
    out.insert(out.end(), target.fallbacks.begin(), target.fallbacks.end());
  };
  for (const auto& [address, part] : settings.parts) add_expressions(part.body, out);
  if (settings.state) add_target(*settings.state);
  if (settings.plan) add_target(*settings.plan);
  for (const auto& [name, target] : settings.remote_states) add_target(target);
  return out;
}

// A key provider writes these beside the ciphertext.
bool is_key_metadata(std::string_view argument) {
  constexpr std::string_view kStored[] = {"encrypted_metadata_alias", "hash_function", "iterations", "key_length"};
  return std::ranges::count(kStored, argument) > 0;
}

// The member that a reference reads of a local value, as far as that is written as an object with constant keys.
Expr referenced_member(const SourceManager& sources, Expr value, const Reference& reference) {
  const hcl::SyntaxTree& tree = *value.tree;
  for (size_t step = 1; step < reference.steps.size() && tree.kind(value.node) == hcl::NodeKind::Object; ++step) {
    hcl::NodeId member;
    for (uint32_t i = 0; i < tree.child_count(value.node); ++i) {
      const hcl::NodeId item = tree.child(value.node, i);
      std::string key;
      if (!hcl::literal_text(sources, tree, tree.child(item, 0), &key)) return value;
      if (key == reference.steps[step].text) member = tree.child(item, 1);
    }
    if (!member.valid()) break;
    value.node = member;
  }
  return value;
}

}  // namespace

// On syntax, since the settings and their local values may be in files that are not lowered.
void EncryptionSources::check_stored_argument(const Attribute& argument) {
  std::vector<Expr> todo{argument.value};
  std::set<std::string_view> seen;
  const auto follow = [&](const Reference& reference) {
    if (reference.steps.empty() || !seen.insert(sources_.text(reference.range)).second) return;
    const std::string& name = reference.steps[0].text;
    if (const Expr value = reference.root == "local" ? local(name) : Expr{})
      todo.push_back(referenced_member(sources_, value, reference));
    const Variable* source = reference.root == "var" ? variable(name) : nullptr;
    if (source == nullptr || !source->ephemeral) return;
    diags_
        .emit(argument.value.range(), diag::InvalidEncryption,
              fmt::format("`{}` is stored in plain text, but depends on the ephemeral variable `{}`",
                          names_.text(argument.name.id), name))
        .help("give the same value as a literal, or in a variable that is not ephemeral");
  };
  while (!todo.empty()) {
    const Expr next = todo.back();
    todo.pop_back();
    each_reference(sources_, next, follow);
  }
}

const Variable* EncryptionSources::variable(std::string_view name) const {
  if (root_ == nullptr) return nullptr;
  const auto found =
      std::ranges::find(root_->variables, names_.find(name), [](const Variable& v) { return v.name.id; });
  return found == root_->variables.end() ? nullptr : &*found;
}

std::set<std::string> EncryptionSources::methods_in(Expr expr) {
  std::set<std::string> types;
  each_reference(sources_, expr, [&](const Reference& reference) {
    if (reference.root == "method" && !reference.steps.empty()) types.insert(reference.steps[0].text);
  });
  return types;
}

std::set<std::string> EncryptionSources::check_references(const EncryptionBlock& settings) {
  std::set<std::string> used;
  auto check = [&](const Reference& reference) {
    if (reference.steps.empty()) return;
    const std::string& name = reference.steps[0].text;
    const std::string address = fmt::format("{}.{}", reference.root, name);
    if (reference.root == "var" || reference.root == "local") {
      if (reference.root == "var" ? variable(name) != nullptr : local(name).valid())
        used.insert(address);
      else
        diags_.emit(reference.range, diag::InvalidEncryption, fmt::format("no `.tf` file declares `{}`", address));
    } else if ((reference.root == "key_provider" || reference.root == "method") && reference.steps.size() > 1) {
      const std::string part = fmt::format("{}.{}", address, reference.steps[1].text);
      if (!reference.steps[1].text.empty() && !settings.parts.contains(part))
        diags_.emit(reference.range, diag::InvalidEncryption,
                    fmt::format("neither the configuration nor TF_ENCRYPTION declares `{}`", part));
    }
  };
  for (const Expr expr : expressions_of(settings)) each_reference(sources_, expr, check);
  for (const auto& [address, part] : settings.parts)
    for (const Attribute& argument : part.body.attributes)
      if (is_key_metadata(names_.text(argument.name.id))) check_stored_argument(argument);
  return used;
}

std::optional<EncryptionBlock> EncryptionSources::settings() {
  std::optional<EncryptionBlock> base = from_files();
  std::optional<EncryptionBlock> over = from_environment();
  if (!base) return over;
  if (over) merge_encryption(*base, std::move(*over));
  return base;
}

hcl::SyntaxTree* EncryptionSources::parse(FileId file, bool json) {
  Diagnostics faults;
  hcl::SyntaxTree& tree =
      trees_.emplace_back(json ? hcl::parse_json(sources_, file, faults) : hcl::parse_native(sources_, file, faults));
  if (!faults.has_errors()) return &tree;
  append_without_text(diags_, faults, sources_);
  return nullptr;
}

std::vector<EncryptionBlock> EncryptionSources::blocks_of(FileId file) {
  hcl::SyntaxTree* tree = parse(file, sources_.name(file).ends_with(".json"));
  if (tree == nullptr) return {};
  FileContext context{sources_, names_, diags_, *tree};
  return find_encryption_blocks(context);
}

std::optional<EncryptionBlock> EncryptionSources::from_files() {
  if (root_ == nullptr) return std::nullopt;
  std::multimap<std::string_view, EncryptionBlock> found;  // by the name of the file
  auto add = [&](FileId file) {
    std::vector<EncryptionBlock> blocks = blocks_of(file);
    for (EncryptionBlock& block : blocks) found.emplace(sources_.name(file), std::move(block));
    return !blocks.empty();
  };
  for (const std::string& name : root_->tofu_files) {
    FileText read = read_file(join_path(root_->canonical, name));
    if (read.error.empty() && !hcl::is_binary(read.text) && !may_have_encryption(read.text)) continue;
    const std::optional<FileId> file =
        add_file(std::move(read), join_path(root_->directory, name), true, sources_, diags_);
    if (file && add(*file)) tofu_files_.push_back(*file);
  }
  for (const FileId file : root_->files) {
    const std::string_view name = sources_.name(file);
    auto replaces = [&](FileId tofu) {
      const std::string_view other = sources_.name(tofu);
      return configuration_stem(other) == configuration_stem(name) &&
             other.ends_with(".json") == name.ends_with(".json");
    };
    if (may_have_encryption(sources_.text(file)) && std::ranges::none_of(tofu_files_, replaces)) add(file);
  }

  std::optional<EncryptionBlock> merged;
  for (const bool overrides : {false, true}) {
    for (auto& [name, block] : found) {
      if (is_override_name(name) != overrides) continue;
      if (!merged)
        merged = std::move(block);
      else if (overrides)
        merge_encryption(*merged, std::move(block));
      else
        diags_.emit(block.header, diag::InvalidEncryption, "a module can have only one `encryption` block")
            .note(merged->header, "the first one is here");
    }
  }
  return merged;
}

std::optional<EncryptionBlock> EncryptionSources::from_environment() {
  const std::string_view text = environment_.find("TF_ENCRYPTION").value_or("");
  if (trim(text).empty()) return std::nullopt;
  hcl::SyntaxTree* tree = parse(sources_.add("<TF_ENCRYPTION>", std::string(text), true), trim(text).starts_with('{'));
  if (tree == nullptr) return std::nullopt;
  FileContext context{sources_, names_, diags_, *tree};
  return decode_encryption(context, file_body(context));
}

void EncryptionSources::add_declarations(FileId file, std::map<std::string, Expr>& out) {
  static constexpr std::string_view kLabel[] = {"name"};
  static constexpr BlockRow kRows[] = {{"locals"}, {"variable", kLabel}};
  static constexpr BodySchema kTopLevel{"a file", {}, kRows, true};
  const std::string_view text = sources_.text(file);
  if (text.find("locals") == std::string_view::npos && text.find("variable") == std::string_view::npos) return;
  hcl::SyntaxTree* tree = parse(file, sources_.name(file).ends_with(".json"));
  if (tree == nullptr) return;
  FileContext context{sources_, names_, diags_, *tree};
  for (const RawBlock& block : read_body(context, file_body(context), kTopLevel).blocks) {
    for (const Attribute& attribute : read_arguments(context, block.body).attributes) {
      const std::string_view name = names_.text(attribute.name.id);
      if (block.labels.empty())
        out[fmt::format("local.{}", name)] = attribute.value;
      else if (name == "default")
        out[fmt::format("var.{}", names_.text(block.labels[0].id))] = attribute.value;
    }
  }
}

Expr EncryptionSources::declared(const std::string& address) {
  if (root_ == nullptr) return {};
  if (!declared_) {
    // Later ones win: override files come last, and a `.tofu` file follows the file that it replaces.
    std::vector<FileId> files = root_->files;
    files.insert(files.end(), tofu_files_.begin(), tofu_files_.end());
    std::stable_partition(files.begin(), files.end(),
                          [&](FileId file) { return !is_override_name(sources_.name(file)); });
    std::map<std::string, Expr> all;
    for (const FileId file : files) add_declarations(file, all);
    declared_ = std::move(all);
  }
  const auto known = declared_->find(address);
  return known == declared_->end() ? Expr{} : known->second;
}

}  // namespace pravo::load
