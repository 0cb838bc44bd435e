// What the driver needs from a language: loading a directory, lowering it to the IR, and a few questions about syntax.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "frontend/inputs.h"
#include "ir/base/dialect.h"
#include "ir/base/environment.h"
#include "ir/diagnostics/diagnostics.h"
#include "ir/program/address_syntax.h"
#include "ir/program/refactoring.h"
#include "ir/schema/schema.h"

namespace pravo::frontend {

struct StaticInputs;

// Relative directories start at that of the environment.
struct LoadOptions {
  Environment environment;
  std::string directory = ".";
  std::string init_directory;            // where `init` has installed the modules; empty: `directory`
  unsigned threads = 0;                  // 0: one for each processor
  bool tests = false;                    // also test files, and the modules that they run
  std::string test_directory = "tests";  // in addition to `directory`
  bool queries = false;                  // also query files
  std::vector<std::string> tags;         // of -t, for a specification: `name=value` or `name`
  DialectChoice dialect;                 // the driver chooses one unless this has a reason
  // For module sources and backends that are computed; null: they stay unknown.
  std::shared_ptr<const StaticInputs> statics;
};

struct LowerOptions {
  SchemaSource* schemas = nullptr;       // of providers that are not built in; null: they are unknown
  Refactorings* refactorings = nullptr;  // filled in, unless null
  bool runs_next = false;                // errors in code that may not run are left to evaluation
  // With runs_next: that evaluation is the one of `terraform validate`. It visits every block once, whatever its
  // instances are, and knows no variable and no module output.
  bool for_any_input = false;
  SchemaSource* assumed = nullptr;  // also knows providers that are not installed; only tells what is sensitive
};

struct ProviderRequirement {
  std::string address;      // host/namespace/type
  std::string constraints;  // may be empty
  SourceRange range;
};

// The value that a module sends to a provider with each request.
struct ProviderMeta {
  ModuleId module;
  std::string provider;  // host/namespace/type
  Value value;
  SourceRange header;
};

// A loaded directory. It refers to the sources and names that it was loaded with.
class Configuration {
 public:
  virtual ~Configuration() = default;

  // False if the directory could not be read. Nothing else may be asked then.
  virtual bool readable() const = 0;
  // Whether the root module has a source file.
  virtual bool has_files() const = 0;
  // All that a saved plan depends on.
  virtual std::vector<FileId> files() const = 0;
  // Including those that tests run.
  virtual size_t module_count() const = 0;
  virtual size_t resource_count() const = 0;

  virtual std::vector<ProviderRequirement> providers(bool with_tests) const = 0;
  virtual std::vector<ProviderMeta> provider_metas() const { return {}; }

  // Whether a run will hold ephemeral values, so that freed memory must be overwritten.
  virtual bool has_ephemeral_values() const = 0;
  // Whether a terraform_data has a `store` block, also in a module that only tests run.
  virtual bool has_store_blocks() const { return false; }
  // The names of the environment variables that hold ephemeral inputs. No child process may inherit them.
  virtual std::vector<std::string> ephemeral_environment() const = 0;

  // Reports errors and returns what could be lowered.
  virtual Program lower(const LowerOptions& options, Diagnostics& diags) = 0;
  virtual bool has_test_modules() const { return false; }
  // The modules that only tests run, each as a root. Each is visited before the next can report errors.
  virtual void lower_tests(const LowerOptions& /*options*/, Diagnostics& /*diags*/,
                           const std::function<void(const Program&)>& /*visit*/) {}
  // `ask` may be empty. No message quotes a value.
  virtual Inputs read_inputs(const std::vector<VarArgument>& arguments, const InputAsker& ask, Diagnostics& diags) = 0;

  // The header of the top-level block around a location, such as `resource "a" "b"`; may be empty.
  virtual std::string enclosing_block(SourceRange range) const = 0;

  // Free memory after lower(). After the second, providers() and the counts are no longer valid.
  virtual void release_syntax() {}
  virtual void release_declarations() {}
};

class Frontend {
 public:
  virtual ~Frontend() = default;

  // Also that of the programs that its configurations are lowered to.
  virtual const AddressSyntax& addresses() const = 0;
  // Never null. Reports errors; the result holds what could be understood.
  virtual std::unique_ptr<Configuration> load(const LoadOptions& options, SourceManager& sources, Names& names,
                                              Diagnostics& diags) const = 0;
  // The literals that a source excerpt must not show, in source order. None for a file of another language.
  virtual std::vector<SourceRange> secret_literals(const SourceManager& sources, FileId file) const = 0;
};

}  // namespace pravo::frontend
