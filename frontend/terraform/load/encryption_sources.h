// Finds the encryption settings in the root module's files, its `.tofu` files and TF_ENCRYPTION.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "frontend/terraform/load/encryption.h"

namespace pravo::load {

// It parses files again, because a compilation may have released their syntax.
class EncryptionSources {
 public:
  // `root` is null for a specification, or if the directory cannot be read.
  EncryptionSources(const Module* root, const Environment& environment, SourceManager& sources, Names& names,
                    Diagnostics& diags)
      : root_(root), environment_(environment), sources_(sources), names_(names), diags_(diags) {}

  // Merged. Nothing if there are none.
  std::optional<EncryptionBlock> settings();
  // The expression of a local value of the root module; invalid if there is none.
  Expr local(const std::string& name) { return declared("local." + name); }
  // The same for the default of a variable.
  Expr default_of(const std::string& name) { return declared("var." + name); }
  const Module* root() const { return root_; }
  // Null if no `.tf` file declares it.
  const Variable* variable(std::string_view name) const;

  // Reports the references of `settings` to what is not declared, and ephemeral variables in arguments that are stored.
  // Returns the references to variables and local values, as `var.NAME` and `local.NAME`.
  std::set<std::string> check_references(const EncryptionBlock& settings);
  // The types of the methods that an expression refers to.
  std::set<std::string> methods_in(Expr expr);

 private:
  void check_stored_argument(const Attribute& argument);
  std::optional<EncryptionBlock> from_files();
  std::optional<EncryptionBlock> from_environment();
  std::vector<EncryptionBlock> blocks_of(FileId file);
  Expr declared(const std::string& address);
  void add_declarations(FileId file, std::map<std::string, Expr>& out);
  // Null after a syntax error.
  hcl::SyntaxTree* parse(FileId file, bool json);

  const Module* root_;
  const Environment& environment_;
  SourceManager& sources_;
  Names& names_;
  Diagnostics& diags_;
  std::deque<hcl::SyntaxTree> trees_;
  std::vector<FileId> tofu_files_;  // those with an `encryption` block
  std::optional<std::map<std::string, Expr>> declared_;
};

}  // namespace pravo::load
