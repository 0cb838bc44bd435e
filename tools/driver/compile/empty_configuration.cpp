#include "tools/driver/compile/empty_configuration.h"

#include <string>
#include <vector>

#include "ir/program/cue_addresses.h"

namespace pravo::driver {

namespace {

class EmptyConfiguration : public frontend::Configuration {
 public:
  // Without names it is not readable.
  explicit EmptyConfiguration(Names* names) : names_(names) {}

  bool readable() const override { return names_ != nullptr; }
  bool has_files() const override { return false; }
  std::vector<FileId> files() const override { return {}; }
  size_t module_count() const override { return 1; }
  size_t resource_count() const override { return 0; }
  std::vector<frontend::ProviderRequirement> providers(bool /*with_tests*/) const override { return {}; }
  bool has_ephemeral_values() const override { return false; }
  std::vector<std::string> ephemeral_environment() const override { return {}; }
  std::string enclosing_block(SourceRange /*range*/) const override { return {}; }

  frontend::Inputs read_inputs(const std::vector<frontend::VarArgument>& /*arguments*/,
                               const frontend::InputAsker& /*ask*/, Diagnostics& /*diags*/) override {
    return {};
  }

  Program lower(const frontend::LowerOptions& /*options*/, Diagnostics& /*diags*/) override {
    Program program(*names_);
    program.addresses = &cue_addresses();
    ModuleBody& root = *program.bodies.emplace_back(std::make_unique<ModuleBody>());
    root.root = true;
    root.label = "root";
    root.directory = ".";
    return program;
  }

 private:
  Names* names_;
};

}  // namespace

std::unique_ptr<frontend::Configuration> unreadable_configuration() {
  return std::make_unique<EmptyConfiguration>(nullptr);
}

std::unique_ptr<frontend::Configuration> empty_specification(Names& names) {
  return std::make_unique<EmptyConfiguration>(&names);
}

}  // namespace pravo::driver
