#include "frontend/terraform/load/tofu_files.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>

#include <fmt/format.h>

#include "frontend/terraform/load/body.h"
#include "frontend/terraform/load/file_names.h"
#include "frontend/terraform/load/parse_files.h"

namespace pravo::load {

namespace {

bool is_one_of(std::string_view word, std::initializer_list<std::string_view> words) {
  return std::find(words.begin(), words.end(), word) != words.end();
}

// The blocks of some files, in a form that can be compared.
class Outline {
 public:
  struct Entry {
    std::string type;
    std::string file;
    std::multiset<std::string> bodies;
  };

  Outline(const Module& module, const std::vector<std::string>& names) {
    const std::vector<ParsedFile> files =
        parse_files(module.canonical, module.directory, names, false, 1, trees_, sources_, diags_);
    if (diags_.has_errors()) {
      const SourceRange range = diags_.all().front().range;
      unreadable = range.valid() ? std::string(sources_.name(range.file)) : names.front();
      return;
    }
    for (const ParsedFile& file : files) {
      FileContext context{sources_, names_, diags_, *file.tree};
      for (const RawBlock& block : read_body(context, file_body(context), schema::kFile).blocks) add(context, block);
    }
  }

  std::map<std::string, Entry> entries;  // by block type and labels
  std::string unreadable;                // the first file that cannot be parsed

 private:
  void add(FileContext& context, const RawBlock& block) {
    const std::string_view type = block.row->name;
    if (type == "language") return;
    const Body body = read_arguments(context, block.body);
    if (type != "terraform" && type != "locals") return add(context, type, block.labels, text_of(body));
    // In JSON a nested block is an attribute.
    auto counts = [&](NameId name) {
      return type == "locals" || is_one_of(names_.text(name), {"backend", "cloud", "encryption"});
    };
    for (const Attribute& attribute : body.attributes)
      if (counts(attribute.name.id))
        add(context, type, {&attribute.name, 1}, text_of(*attribute.value.tree, attribute.value.node));
    for (const Block& nested : body.blocks)
      if (counts(nested.type.id)) add(context, type, {&nested.type, 1}, text_of(nested));
  }

  void add(FileContext& context, std::string_view type, std::span<const Name> labels, std::string body) {
    std::string key(type);
    for (const Name& label : labels) key += fmt::format(" {:?}", names_.text(label.id));
    Entry& entry = entries[key];
    entry.type = type;
    entry.file = sources_.name(context.tree.file);
    entry.bodies.insert(std::move(body));
  }

  std::string text_of(const hcl::SyntaxTree& tree, hcl::NodeId node) const {
    std::string out = fmt::format("({} {} {} ", static_cast<int>(tree.kind(node)), tree.op(node), tree.flags(node));
    const bool is_leaf = hcl::child_count_of(tree.kind(node)) == 0;
    if (is_leaf) out += fmt::format("{:?}", sources_.text(tree.range(node)));
    for (uint32_t i = 0; i < tree.child_count(node); ++i) out += text_of(tree, tree.child(node, i));
    return out + ")";
  }

  std::string text_of(const Block& block) const {
    std::string out(names_.text(block.type.id));
    for (const Name& label : block.labels) out += fmt::format(" {:?}", names_.text(label.id));
    return out + text_of(block.body);
  }

  std::string text_of(const Body& body) const {
    std::multiset<std::string> attributes;
    for (const Attribute& attribute : body.attributes)
      attributes.insert(
          fmt::format("{}={}", names_.text(attribute.name.id), text_of(*attribute.value.tree, attribute.value.node)));
    std::string out = "{";
    for (const std::string& attribute : attributes) out += attribute;
    for (const Block& block : body.blocks) out += text_of(block);
    return out + "}";
  }

  SourceManager sources_;
  Names names_;
  Diagnostics diags_;
  std::deque<hcl::SyntaxTree> trees_;
};

bool only_overrides(const Outline::Entry& entry) {
  std::filesystem::path name = std::filesystem::path(entry.file).filename();
  if (name.extension() == ".json") name = name.stem();
  return name.stem() == "override" || name.stem().string().ends_with("_override");
}

// `a.tofu` replaces `a.tf`, and `a.tofu.json` replaces `a.tf.json`.
std::vector<std::string> replaced_files(const Module& module) {
  std::vector<std::string> out;
  for (const std::string& tofu : module.tofu_files) {
    std::string name = replaced_name(tofu);
    if (std::error_code ignored; std::filesystem::exists(join_path(module.canonical, name), ignored))
      out.push_back(std::move(name));
  }
  return out;
}

}  // namespace

std::optional<TofuDifference> compare_tofu_files(const Module& module) {
  if (module.tofu_files.empty()) return std::nullopt;
  const Outline tofu(module, module.tofu_files);
  if (!tofu.unreadable.empty()) return TofuDifference{tofu.unreadable, "it cannot be parsed", true};
  const Outline loaded(module, replaced_files(module));

  std::optional<TofuDifference> gravest;
  auto found = [&](const std::string& key, const Outline::Entry& entry, bool in_both, std::string_view how) {
    const bool other_objects = is_one_of(entry.type, {"terraform", "moved", "removed", "import"}) ||
                               (!in_both && is_one_of(entry.type, {"resource", "module"}));
    if (!gravest || (other_objects && !gravest->other_objects))
      gravest = TofuDifference{entry.file, fmt::format("`{}` {}", key, how), other_objects};
  };
  for (const auto& [key, entry] : tofu.entries) {
    if (key == R"(terraform "encryption")") continue;  // it is read from these files too
    const auto twin = loaded.entries.find(key);
    if (twin == loaded.entries.end())
      found(key, entry, false,
            only_overrides(entry) ? "is overridden for OpenTofu only" : "is declared for OpenTofu only");
    else if (twin->second.bodies != entry.bodies)
      found(key, entry, true, "is different for OpenTofu");
  }
  for (const auto& [key, entry] : loaded.entries)
    if (!tofu.entries.contains(key))
      found(key, entry, false,
            only_overrides(entry) ? "is not overridden for OpenTofu" : "is not declared for OpenTofu");
  return gravest;
}

}  // namespace pravo::load
