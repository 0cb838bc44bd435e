#include "frontend/terraform/edit/parsed_files.h"

#include <algorithm>
#include <set>

#include "frontend/files/files.h"
#include "frontend/hcl/char_class.h"
#include "frontend/terraform/load/directory_files.h"
#include "frontend/terraform/load/file_names.h"

namespace pravo::edit {

namespace {

std::string_view directory_part(std::string_view path) { return path.substr(0, path.rfind('/') + 1); }

}  // namespace

bool ModuleSyntax::is_named_elsewhere(std::string_view first, std::string_view second) const {
  return std::ranges::any_of(others,
                             [&](const std::string& text) { return has_word(text, first) && has_word(text, second); });
}

const std::shared_ptr<const tfindex::Document>& ParsedFiles::document(FileId file) {
  auto [at, fresh] = documents_.try_emplace(file);
  if (fresh && load::is_plain_configuration_name(sources_.name(file))) {
    at->second = std::make_shared<const tfindex::Document>(sources_, file);
    if (at->second->first_error) at->second = nullptr;
  }
  return at->second;
}

const tfindex::Item* ParsedFiles::block_at(SourceRange range) {
  if (!range.valid() || document(range.file) == nullptr) return nullptr;
  const tfindex::Item* item = tfindex::item_at(document(range.file)->items, range.begin);
  return item != nullptr && item->is_block() ? item : nullptr;
}

const ModuleSyntax& ParsedFiles::module_of(FileId file) {
  ModuleSyntax& module = list_module(file);
  if (!module.files.empty()) return module;
  std::vector<std::shared_ptr<const tfindex::Document>> files;
  for (const FileId member : module.editable)
    if (document(member) != nullptr) files.push_back(document(member));
  module.set_files(std::move(files));
  return module;
}

ModuleSyntax& ParsedFiles::list_module(FileId file) {
  const std::string directory(directory_part(sources_.name(file)));
  auto [at, fresh] = modules_.try_emplace(directory);
  ModuleSyntax& module = at->second;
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
