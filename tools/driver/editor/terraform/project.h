// The modules of a workspace, by syntax alone: their declarations, and which call which. A file is parsed again only
// when its text has changed.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "frontend/terraform/index/module.h"
#include "frontend/terraform/index/owner.h"
#include "tools/driver/editor/queries.h"

namespace pravo::driver {
class Workspace;
}

namespace pravo::driver::editor::terraform {

using tfindex::Declaration;
using tfindex::Declared;
using tfindex::Document;
using tfindex::file_kind;
using tfindex::file_name;
using tfindex::FileKind;
using tfindex::find_block_row;
using tfindex::Item;
using tfindex::Word;

// A directory. It need not have configuration files.
struct Module : tfindex::Module {
  std::string directory;
  std::vector<std::string> other_files;  // paths of the files that are no part of the configuration
  std::vector<std::string> links;        // those of all files that are symbolic links

  bool is_installed() const { return tfindex::installing_root(directory).has_value(); }
};
using Modules = std::vector<const Module*>;

struct Symbol {
  Declared kind = Declared::None;
  const Module* module = nullptr;  // null if it is not known, such as one that is not installed
  std::string name;
  Span binding{};  // where a Binding is declared

  const std::vector<Declaration>* declarations() const { return module ? module->find(kind, name) : nullptr; }
  std::string address() const { return tfindex::address_of(kind, name); }
  bool operator==(const Symbol&) const = default;
};

// Pointers stay valid until the next begin_request().
class Project {
 public:
  explicit Project(Workspace& workspace) : workspace_(workspace) {}

  Workspace& workspace() const { return workspace_; }
  // From here on, files are compared with the workspace again. `path` may be empty.
  void begin_request(const std::string& path);

  // A file that cannot be read is empty and has an error.
  const Document& document(const std::string& path) { return *load(path); }
  const Module& module(const std::string& directory);
  // The module that a file is part of, tests, or gives values to.
  const Module& owner(const Document& document);
  // Whether it is a `.tofu` file that the dialect ignores, or a `.tf` file that one replaces.
  bool is_ignored_twin(const Document& document);
  // The owner, with the modules that its tests run.
  const Modules& consumers(const Document& document);
  // Null if the module is missing or not installed.
  const Module* callee(const Module& caller, const std::string& call);
  const Module* local_callee(const Module& caller, const std::string& call);
  const Module* run_module(const Document& test, const Item& run);

  // Every directory of the workspace's folders that has source files, and the modules that these call by path.
  const Modules& all_modules();
  // Direct and indirect.
  Modules callers(const Module& called);
  bool in_folders(const std::string& directory) const;
  // For messages: `modules/db/main.tf:3`.
  std::string place(const Document& document, uint32_t offset) const;
  std::string relative(const std::string& path) const;

 private:
  template <class T>
  struct Cached {
    T value;
    uint64_t request = 0;  // the last that has validated it
  };

  std::shared_ptr<const Document> load(const std::string& path);
  std::string canonical(const std::string& directory) const;
  bool prefers_tofu_files(const std::string& directory) const;
  void list(Module& module, std::vector<std::string>& configuration);
  const Module* local_module(const Module& base, const std::optional<Word>& source);
  std::vector<std::string> source_directories() const;
  void find_installed(const Module& root);

  Workspace& workspace_;
  uint64_t request_ = 0;
  std::map<std::string, Cached<std::shared_ptr<const Document>>> documents_;
  std::map<std::string, Cached<Module>> modules_;

  // Of one request.
  std::string path_;
  std::string real_directory_;                                // of `path_`
  std::vector<std::pair<std::string, std::string>> folders_;  // as the client spells it, and the real path
  std::map<std::string, std::vector<std::string>> open_;      // names of open documents by directory
  std::map<std::string, const Module*> spellings_;
  std::map<std::string, Modules> consumers_;
  std::map<const Module*, std::map<std::pair<const Module*, std::string>, const Module*>> installed_;  // by root
  std::optional<Modules> all_;
};

}  // namespace pravo::driver::editor::terraform
