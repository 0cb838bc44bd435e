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

#include "tools/driver/editor/terraform/document.h"

namespace pravo::driver {
class Workspace;
}

namespace pravo::driver::editor::terraform {

enum class Declared : uint8_t {
  None,
  Variable,
  Local,
  Output,
  Resource,  // named `TYPE.NAME`, as are the next three
  Data,
  Ephemeral,
  Action,
  Call,
  Provider,      // named `NAME` or `NAME.ALIAS`
  Binding,       // of a `for` expression or a `dynamic` block, or a `run` block: declared in the same file
  RemoteOutput,  // read through `terraform_remote_state`, so of an unknown root
};

struct Declaration {
  const Document* document = nullptr;
  const Item* item = nullptr;
  Span name;
};

// A directory. It need not have configuration files.
struct Module {
  std::string directory;
  std::vector<std::shared_ptr<const Document>> files;  // of the configuration; override files last
  std::vector<std::string> other_files;                // paths of the other kinds
  std::vector<std::string> links;                      // those of both that are symbolic links
  std::map<std::pair<Declared, std::string>, std::vector<Declaration>> declarations;
  std::map<std::string, std::string, std::less<>> provider_addresses;  // by local name

  // The declaration, followed by those that override it; or null.
  const std::vector<Declaration>* find(Declared kind, const std::string& name) const;
  std::vector<std::string> names(Declared kind, const std::string& prefix = "") const;
  // An argument of a declaration after overrides. `item` is null if there is none.
  Declaration argument(Declared kind, const std::string& name, std::string_view wanted) const;
  std::optional<Word> literal(Declared kind, const std::string& name, std::string_view wanted) const;
  bool is_installed() const { return directory.find("/.terraform/") != std::string::npos; }
};
using Modules = std::vector<const Module*>;

struct Symbol {
  Declared kind = Declared::None;
  const Module* module = nullptr;  // null if it is not known, such as one that is not installed
  std::string name;
  Span binding{};  // where a Binding is declared

  const std::vector<Declaration>* declarations() const { return module ? module->find(kind, name) : nullptr; }
  // As the module refers to it: `var.region`.
  std::string address() const;
  bool operator==(const Symbol&) const = default;
};

// What a block of a configuration file declares; None if it is not one name, or labels are missing.
std::pair<Declared, std::string> declared_by(const Document& document, const Item& block);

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
  struct Scan {
    std::vector<std::string> directories;
    std::vector<std::string> initialised;  // those with `.terraform`
  };

  std::shared_ptr<const Document> load(const std::string& path);
  std::string canonical(const std::string& directory) const;
  bool prefers_tofu_files(const std::string& directory) const;
  void list(Module& module, std::vector<std::string>& configuration);
  const Module* local_module(const Module& base, const std::optional<Word>& source);
  const Scan& scan();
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
  std::optional<Scan> scan_;
  std::optional<Modules> all_;
};

}  // namespace pravo::driver::editor::terraform
