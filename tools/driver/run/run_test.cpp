#include "tools/driver/run/run.h"

#include <fstream>
#include <future>

#include <doctest/doctest.h>

#include "ir/text/text.h"
#include "runtime/backend/memory/memory_backend.h"
#include "runtime/support/file_io.h"
#include "runtime/testing/temp_directory.h"
#include "tools/driver/run/workflows.h"

namespace pravo {

namespace fs = std::filesystem;

namespace {

struct ErrorListener : driver::RunListener {
  void report(const driver::Compilation& /*compilation*/, const Diagnostics& diags) override {
    for (const Diagnostic& diagnostic : diags.all())
      if (diagnostic.severity == Severity::Error) errors += diagnostic.message + "\n";
  }
  std::string errors;
};

// Plans and applies; the state afterwards, or nothing after an error.
std::optional<runtime::State> apply_once(const driver::RunHost& host) {
  const std::unique_ptr<driver::Run> run = driver::open_run({}, host);
  if (!run) return std::nullopt;
  const runtime::PlanResult planned = run->plan({});
  return planned.ok ? std::optional(run->apply(*planned.plan).state) : std::nullopt;
}

std::string output_after_apply(const driver::RunHost& host, const std::string& errors) {
  const std::optional<runtime::State> state = apply_once(host);
  return state && errors.empty() ? std::string(state->outputs.at("result").value.as_string()) : errors;
}

// A second language: its source is IR text in `main.ir`, and it spells resources `type/name`.
class SlashAddresses : public AddressSyntax {
 public:
  std::string resource(ResourceMode /*mode*/, std::string_view type, std::string_view name) const override {
    return std::string(type) + "/" + std::string(name);
  }
  std::string named(NameKind /*kind*/, std::string_view name) const override { return "#" + std::string(name); }
  std::optional<InstanceAddress> parse_instance(std::string_view text) const override {
    const size_t slash = text.find('/');
    if (slash == std::string_view::npos) return std::nullopt;
    return InstanceAddress{
        {root(), ResourceMode::Managed, std::string(text.substr(0, slash)), std::string(text.substr(slash + 1))}, {}};
  }
  std::optional<ModulePath> parse_module(std::string_view /*text*/) const override { return std::nullopt; }
};

class IrConfiguration : public frontend::Configuration {
 public:
  IrConfiguration(SourceManager& sources, Names& names, FileId file, const AddressSyntax& addresses)
      : sources_(sources), names_(names), file_(file), addresses_(addresses) {}

  bool readable() const override { return true; }
  bool has_files() const override { return true; }
  std::vector<FileId> files() const override { return {file_}; }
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
  Program lower(const frontend::LowerOptions& /*options*/, Diagnostics& diags) override {
    Program program(names_);
    parse_program(sources_, file_, program, diags);
    program.addresses = &addresses_;
    return program;
  }

 private:
  SourceManager& sources_;
  Names& names_;
  FileId file_;
  const AddressSyntax& addresses_;
};

class IrFrontend : public frontend::Frontend {
 public:
  const AddressSyntax& addresses() const override { return addresses_; }
  std::unique_ptr<frontend::Configuration> load(const frontend::LoadOptions& options, SourceManager& sources,
                                                Names& names, Diagnostics& /*diags*/) const override {
    std::string text;
    std::getline(std::ifstream(options.environment.resolve("main.ir")), text, '\0');
    return std::make_unique<IrConfiguration>(sources, names, sources.add("main.ir", text), addresses_);
  }
  std::vector<SourceRange> secret_literals(const SourceManager& /*sources*/, FileId /*file*/) const override {
    return {};
  }

 private:
  SlashAddresses addresses_;
};

}  // namespace

TEST_CASE("concurrent runs each use their own directory and variables") {
  const auto run_in = [](const fs::path& directory, const std::string& name) {
    std::ofstream(directory / "name.txt") << name;
    std::ofstream(directory / "main.tf") << R"(
      variable "plain" {}
      variable "secret" { ephemeral = true }
      resource "local_file" "f" {
        filename = "file.txt"
        content  = var.plain
        provisioner "local-exec" {
          command     = "echo $GIVEN $${TF_VAR_secret-hidden} > command.txt"
          environment = { GIVEN = var.secret }
        }
      }
      output "result" { value = "${file("name.txt")} ${local_file.f.content}" })";
    ErrorListener listener;
    driver::RunHost host(listener);
    host.environment = Environment({"TF_VAR_plain=plain-" + name, "TF_VAR_secret=secret-" + name}, directory);
    // The second run needs the ephemeral variable as much as the first.
    const std::string first = output_after_apply(host, listener.errors);
    return first + ", " + output_after_apply(host, listener.errors);
  };
  const runtime::testing::TempDirectory a;
  const runtime::testing::TempDirectory b;
  auto in_a = std::async(std::launch::async, run_in, a.path, "a");
  CHECK(run_in(b.path, "b") == "b plain-b, b plain-b");
  CHECK(in_a.get() == "a plain-a, a plain-a");
  std::string line;
  std::getline(std::ifstream(a.path / "command.txt"), line);
  CHECK(line == "secret-a hidden");
  CHECK(fs::exists(a.path / "file.txt"));
  CHECK(fs::exists(b.path / "terraform.tfstate"));
}

TEST_CASE("a state in memory carries over between runs and leaves no file") {
  const runtime::testing::TempDirectory directory;
  std::ofstream(directory.path / "main.tf") << R"(
    resource "terraform_data" "a" {}
    output "result" { value = terraform_data.a.id })";
  const runtime::MemoryState memory;
  ErrorListener listener;
  driver::RunHost host(listener);
  host.environment = Environment({}, directory.path);
  host.backend = [&] { return memory.open(); };
  const std::string id = output_after_apply(host, listener.errors);
  CHECK(id.size() == 36);
  CHECK(output_after_apply(host, listener.errors) == id);
  CHECK(std::distance(fs::directory_iterator(directory.path), fs::directory_iterator()) == 1);
}

TEST_CASE("an embedded workflow applies only an approved or a saved plan") {
  const runtime::testing::TempDirectory directory;
  std::ofstream(directory.path / "main.tf") << R"(
    resource "local_file" "f" {
      filename = "file.txt"
      content  = "text"
    })";
  ErrorListener listener;
  driver::RunHost host(listener);
  host.environment = Environment({}, directory.path);
  CHECK_FALSE(driver::apply_changes({}, host));
  CHECK(listener.errors.starts_with("approval is required"));
  host.approve = [](const runtime::Plan&) { return false; };
  CHECK_FALSE(driver::apply_changes({}, host));
  driver::RunRequest request;
  request.out = "main.tf";
  CHECK_FALSE(driver::plan_changes(request, host));
  request.out = "saved";
  CHECK(driver::plan_changes(request, host));
  CHECK(fs::exists(directory.path / "saved"));
  CHECK_FALSE(fs::exists(directory.path / "file.txt"));
  request.plan_file = "saved";
  CHECK(driver::apply_saved_plan(request, host) == driver::ApplyOutcome::Complete);
  CHECK(fs::exists(directory.path / "file.txt"));
}

TEST_CASE("an error in one test module hides no warning of an earlier one") {
  const runtime::testing::TempDirectory directory;
  for (const char* name : {"a", "b"}) fs::create_directory(directory.path / name);
  std::ofstream(directory.path / "main.tf") << "";
  std::ofstream(directory.path / "a/main.tf") << "locals { unused = 1 }";
  std::ofstream(directory.path / "b/main.tf") << "output \"o\" { value = var.missing }";
  std::ofstream(directory.path / "main.tftest.hcl") << R"(
    run "a" {
      module { source = "./a" }
    }
    run "b" {
      module { source = "./b" }
    })";
  driver::CompileOptions options;
  options.environment = Environment({}, directory.path);
  options.tests = true;
  const std::unique_ptr<driver::Compilation> compilation = driver::compile(options);
  CHECK(compilation->diags.error_count() == 1);
  CHECK(compilation->diags.warning_count() == 1);
}

TEST_CASE("a second front end runs with its own address syntax") {
  const runtime::testing::TempDirectory directory;
  std::ofstream(directory.path / "main.ir") << R"(module @root {
    %none = object {} : object({})
    %p = provider "terraform" (%none) {address = "terraform.io/builtin/terraform"}
    %a = resource "terraform_data.a" using %p (%none)
    %b = resource "terraform_data.b" using %p (%none) after(%a)
  })";
  const IrFrontend language;
  const runtime::MemoryState memory;
  ErrorListener listener;
  driver::RunHost host(listener);
  host.language = &language;
  host.environment = Environment({}, directory.path);
  host.backend = [&] { return memory.open(); };
  const runtime::State state = apply_once(host).value_or(runtime::State());
  REQUIRE(listener.errors == "");
  const std::vector<const runtime::StateResource*> resources = state.address_order();
  REQUIRE(resources.size() == 2);
  CHECK(resources[1]->address.to_string() == "terraform_data/b");
  const runtime::InstanceObject object = resources[1]->instances.at(0).current.value_or(runtime::InstanceObject());
  CHECK(object.dependencies->at(0).view() == "terraform_data/a");
}

}  // namespace pravo
