#include "frontend/terraform/edit/parsed_files.h"

#include <set>

#include "frontend/hcl/char_class.h"
#include "frontend/hcl/parse.h"
#include "frontend/terraform/load/file_names.h"
#include "frontend/terraform/load/files.h"

namespace pravo::edit {

namespace {

std::string_view directory_part(std::string_view path) { return path.substr(0, path.rfind('/') + 1); }

}  // namespace

const hcl::SyntaxTree* ParsedFiles::tree(FileId file) {
  auto [at, fresh] = trees_.try_emplace(file);
  if (fresh && load::is_plain_configuration_name(sources_.name(file))) {
    Diagnostics diags;
    at->second = hcl::parse_native(sources_, file, diags);
    if (diags.has_errors()) at->second = {};
  }
  return at->second.root ? &at->second : nullptr;
}

const ParsedFiles::ModuleFiles& ParsedFiles::module_of(FileId file) {
  const std::string directory(directory_part(sources_.name(file)));
  auto [at, fresh] = modules_.try_emplace(directory);
  ModuleFiles& module = at->second;
  if (!fresh) return module;
  std::set<std::string_view> loaded;
  for (uint32_t i = 0; i < sources_.size(); ++i) {
    const FileId other(i);
    const std::string_view name = sources_.name(other);
    // A test anywhere can run this module and look at its declarations.
    const bool is_test = load::is_test_name(name);
    const bool is_member = directory_part(name) == directory && load::is_configuration_name(name);
    if ((!is_test && !is_member) || !loaded.insert(name).second) continue;
    if (load::is_plain_configuration_name(name))
      module.editable.push_back(other);
    else
      module.others.emplace_back(sources_.text(other));
  }
  for (const std::string& place : {directory, directory + "tests/"}) {
    const std::string path = load::join_path(prefix_.empty() ? "." : prefix_, place.empty() ? "." : place);
    const load::DirectoryFiles listed = load::list_directory(path);
    std::vector<std::string> names = listed.tests;
    names.insert(names.end(), listed.tofu_tests.begin(), listed.tofu_tests.end());
    // The other dialect reads the other file of each pair.
    for (const std::string& name : listed.tofu) names.insert(names.end(), {name, load::replaced_name(name)});
    for (const std::string& name : names)
      if (!loaded.contains(place + name)) module.others.push_back(load::read_file(load::join_path(path, name)).text);
  }
  return module;
}

hcl::NodeId item_at(const hcl::SyntaxTree& tree, hcl::NodeId body, uint32_t offset) {
  for (uint32_t low = 0, high = tree.child_count(body); low < high;) {
    const uint32_t middle = (low + high) / 2;
    const SourceRange range = tree.range(tree.child(body, middle));
    if (range.end <= offset)
      low = middle + 1;
    else if (range.begin > offset)
      high = middle;
    else
      return tree.child(body, middle);
  }
  return {};
}

bool has_word(std::string_view text, std::string_view word) {
  for (size_t at = text.find(word); at != std::string_view::npos; at = text.find(word, at + 1)) {
    const size_t end = at + word.size();
    if ((at == 0 || !hcl::is_identifier_byte(text[at - 1])) &&
        (end == text.size() || !hcl::is_identifier_byte(text[end])))
      return true;
  }
  return false;
}

}  // namespace pravo::edit
