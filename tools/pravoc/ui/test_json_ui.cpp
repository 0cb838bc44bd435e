// The events of `terraform test -json`.
#include <map>
#include <set>

#include <fmt/format.h>

#include "runtime/show/show.h"
#include "tools/pravoc/report/render_json.h"
#include "tools/pravoc/ui/json_ui.h"
#include "tools/pravoc/ui/test_ui.h"

namespace pravo::cli {

namespace {

using TestJson = nlohmann::ordered_json;

// `marks` has the shape of the value, with `true` at each sensitive part.
void clear_sensitive_parts(TestJson& value, const TestJson& marks) {
  if (marks == true) {
    value = nullptr;
  } else if (marks.is_object() && value.is_object()) {
    for (const auto& entry : marks.items())
      if (value.contains(entry.key())) clear_sensitive_parts(value[entry.key()], entry.value());
  } else if (marks.is_array() && value.is_array()) {
    for (size_t i = 0; i < std::min(marks.size(), value.size()); ++i) clear_sensitive_parts(value[i], marks[i]);
  }
}

void clear_sensitive_member(TestJson& object, const char* value, const char* marks) {
  if (object.contains(value) && object.contains(marks)) clear_sensitive_parts(object[value], TestJson(object[marks]));
}

void clear_sensitive_change(TestJson& change) {
  clear_sensitive_member(change, "before", "before_sensitive");
  clear_sensitive_member(change, "after", "after_sensitive");
}

// In a value, keys and numbers may be secrets too.
void hide_in_value(TestJson& value, const runtime::SecretFilter& filter) {
  if (value.is_string()) {
    filter.hide(value.get_ref<std::string&>());
  } else if (value.is_number()) {
    std::string text = value.dump();
    filter.hide(text);
    if (text != value.dump()) value = nullptr;
  } else if (value.is_array()) {
    for (TestJson& element : value) hide_in_value(element, filter);
  } else if (value.is_object()) {
    TestJson out = TestJson::object();
    for (const auto& entry : value.items()) {
      std::string key = entry.key();
      filter.hide(key);
      hide_in_value(entry.value(), filter);
      out[key] = std::move(entry.value());
    }
    value = std::move(out);
  }
}

// Leaves the structure of the document, and the members that hold nothing computed.
void hide_in_document(TestJson& part, const runtime::SecretFilter& filter) {
  static const std::set<std::string_view> kStructure{"resource_changes", "resource_drift", "change",
                                                     "root_module",      "child_modules",  "resources"};
  static const std::set<std::string_view> kFixed{"mode",          "name",           "provider_name",   "actions",
                                                 "action_reason", "schema_version", "provider_schemas"};
  if (part.is_array()) {
    for (TestJson& element : part) hide_in_document(element, filter);
    return;
  }
  for (const auto& entry : part.items()) {
    const std::string& key = entry.key();
    if (kStructure.contains(key))
      hide_in_document(entry.value(), filter);
    else if (key == "outputs" || key == "output_changes")
      for (TestJson& output : entry.value()) hide_in_document(output, filter);
    else if (!kFixed.contains(key) && !key.ends_with("format_version") && !(key == "type" && entry.value().is_string()))
      hide_in_value(entry.value(), filter);
  }
}

TestJson without_secrets(TestJson document, const runtime::SecretFilter& filter) {
  if (!filter.empty()) hide_in_document(document, filter);
  return document;
}

// Writes the plan or the state of a run for -verbose: as `show -json` has it, without sensitive values, and with the
// schemas of the types that it mentions.
class VerboseDocuments {
 public:
  TestJson plan(const runtime::Plan& plan, provider::Registry& providers) {
    runtime::RegistrySchemas schemas(providers);
    TestJson whole = TestJson::parse(runtime::plan_json(plan, schemas, {}));
    TestJson out{{"plan_format_version", whole["format_version"]}};
    for (const char* name : {"output_changes", "resource_changes", "resource_drift"}) {
      if (!whole.contains(name) || whole[name].empty()) continue;
      out[name] = std::move(whole[name]);
      for (TestJson& entry : out[name]) {
        const bool of_resource = out[name].is_array();
        clear_sensitive_change(of_resource ? entry["change"] : entry);
        if (of_resource) note_type(entry);
      }
    }
    return with_schemas(std::move(out), providers);
  }

  TestJson state(const runtime::State& state, provider::Registry& providers) {
    runtime::RegistrySchemas schemas(providers);
    TestJson whole = TestJson::parse(runtime::state_json(state, schemas));
    TestJson values = whole.value("values", TestJson::object());
    TestJson out{{"state_format_version", whole["format_version"]},
                 {"root_module", values.value("root_module", TestJson::object())}};
    clear_module(out["root_module"]);
    if (values.contains("outputs")) {
      out["outputs"] = std::move(values["outputs"]);
      for (TestJson& output : out["outputs"]) {
        // The names of attributes are part of a value.
        if (output.value("sensitive", false)) output.erase("type");
        clear_sensitive_member(output, "value", "sensitive");
      }
    }
    return with_schemas(std::move(out), providers);
  }

 private:
  void clear_module(TestJson& module) {
    if (module.contains("resources"))
      for (TestJson& resource : module["resources"]) {
        clear_sensitive_member(resource, "values", "sensitive_values");
        note_type(resource);
      }
    if (module.contains("child_modules"))
      for (TestJson& child : module["child_modules"]) clear_module(child);
  }

  void note_type(const TestJson& resource) {
    types_[resource.value("provider_name", "")].insert(resource.value("type", ""));
  }

  TestJson with_schemas(TestJson document, provider::Registry& providers) {
    std::map<std::string, ProviderSchema> used;
    std::vector<runtime::NamedProviderSchema> named;
    for (const auto& [address, types] : std::exchange(types_, {})) {
      const ProviderSchema* whole = providers.schema(address);
      if (whole == nullptr) continue;
      ProviderSchema& part = used[address];
      part.provider = whole->provider;
      for (const std::string& type : types) {
        if (const Schema* schema = whole->resources.find(type)) part.resources.add(type, *schema);
        if (const Schema* schema = whole->data_sources.find(type)) part.data_sources.add(type, *schema);
      }
      named.push_back({address, &part});
    }
    const TestJson schemas = TestJson::parse(runtime::schemas_json(named));
    document["provider_format_version"] = schemas["format_version"];
    document["provider_schemas"] = schemas.value("provider_schemas", TestJson::object());
    return document;
  }

  std::map<std::string, std::set<std::string>> types_;  // by provider
};

class JsonTestUi : public TestUi {
 public:
  JsonTestUi(Session& session, const driver::Compilation& compilation, bool verbose)
      : lines_(session), compilation_(compilation), verbose_(verbose) {}

  void report(const Diagnostics& diags) override { report({}, diags, {}); }
  void entered(const std::string& directory) override {
    lines_.event("test_module", "Module " + directory, {{"directory", directory}});
  }
  void note(std::string_view text) override { lines_.log(text); }
  void interrupted(int count) override {
    abandoned_ = count > 1;
    lines_.log(interrupt_notice(count));
  }

  void found(const std::vector<driver::FileReport>& files) override {
    TestJson names = TestJson::object();
    size_t runs = 0;
    for (const driver::FileReport& file : files) {
      TestJson& list = names[file.name];
      for (const driver::RunReport& run : file.runs) list.push_back(run.name);
      runs += file.runs.size();
    }
    write({},
          fmt::format("Found {} file{} and {} run block{}", files.size(), files.size() == 1 ? "" : "s", runs,
                      runs == 1 ? "" : "s"),
          "test_abstract", std::move(names));
  }

  void file_started(const driver::FileReport& file) override {
    file_event(file, "in progress", {{"progress", "starting"}});
  }
  void teardown_started(const driver::FileReport& file) override {
    file_event(file, "tearing down", {{"progress", "teardown"}});
  }
  void file_finished(const driver::FileReport& file) override {
    file_event(file, status_word(file.status), {{"progress", "complete"}, {"status", status_name(file.status)}});
    report({file.name, {}}, file.diags, {});
  }

  void run_started(const driver::FileReport& file, const driver::RunReport& run) override {
    run_event(file, run, "in progress", {{"progress", "starting"}, {"elapsed", 0}});
  }
  void cleanup_started(const driver::FileReport& file, const driver::RunReport& run) override {
    still_running(file, run, true, {});
  }
  void still_running(const driver::FileReport& file, const driver::RunReport& run, bool cleanup,
                     std::chrono::steady_clock::duration elapsed) override {
    run_event(file, run, cleanup ? "tearing down" : "in progress",
              {{"progress", cleanup ? "teardown" : "running"},
               {"elapsed", std::chrono::duration_cast<std::chrono::milliseconds>(elapsed).count()}});
  }

  void run_finished(const driver::FileReport& file, const driver::RunReport& run,
                    const driver::RunProducts& products) override {
    run_event(file, run, status_word(run.status), {{"progress", "complete"}, {"status", status_name(run.status)}});
    const Place place{file.name, run.name};
    if (verbose_ && products.plan != nullptr)
      write(place, "-verbose flag enabled, printing plan", "test_plan",
            without_secrets(documents_.plan(*products.plan, *products.providers), *products.secrets));
    if (verbose_ && products.state != nullptr)
      write(place, "-verbose flag enabled, printing state", "test_state",
            without_secrets(documents_.state(*products.state, *products.providers), *products.secrets));
    report(place, run.diags, run.failed);
  }

  void cleanup_finished(const driver::CleanupReport& cleanup) override {
    const Place place{cleanup.file, cleanup.run};
    if (!cleanup.left.empty()) {
      TestJson objects = TestJson::array();
      for (const driver::CleanupReport::Object& object : cleanup.left) {
        objects.push_back({{"instance", object.address}});
        if (!object.deposed.empty()) objects.back()["deposed_key"] = object.deposed;
      }
      const std::string message = fmt::format("pravoc left some resources in state after executing {}/{}. {}",
                                              cleanup.file, cleanup.run, cleanup_advice(cleanup));
      if (abandoned_) write(place, message, "test_interrupt", {{"states", {{cleanup.run, objects}}}}, "error");
      TestJson payload{{"failed_resources", std::move(objects)}};
      if (!cleanup.state_file.empty()) payload["state_file"] = cleanup.state_file;
      write(place, message, "test_cleanup", std::move(payload), "error");
    }
    report(place, cleanup.diags, {});
  }

  void concluded(const std::vector<driver::FileReport>& files, driver::TestStatus status) override {
    RunCounts counts;
    for (const driver::FileReport& file : files) counts.add(file);
    write({}, fmt::format("{} {}", status == driver::TestStatus::Pass ? "Success!" : "Failure!", counts.text()),
          "test_summary",
          {{"status", status_name(status)},
           {"passed", counts.passed},
           {"failed", counts.failed},
           {"errored", counts.errored},
           {"skipped", counts.skipped}});
  }

 private:
  // Either may be empty.
  struct Place {
    std::string_view file;
    std::string_view run;
  };

  static std::string_view status_name(driver::TestStatus status) {
    return status == driver::TestStatus::Error ? "error" : status_word(status);
  }

  void write(Place place, const std::string& message, const char* type, TestJson payload,
             std::string_view level = "info") {
    TestJson members = TestJson::object();
    if (!place.file.empty()) members["@testfile"] = place.file;
    if (!place.run.empty()) members["@testrun"] = place.run;
    members[type] = std::move(payload);
    lines_.write(level, message, type, std::move(members));
  }

  void file_event(const driver::FileReport& file, std::string_view progress, const TestJson& more) {
    TestJson payload{{"path", file.name}};
    payload.update(more);
    write({file.name, {}}, fmt::format("{}... {}", file.name, progress), "test_file", std::move(payload));
  }

  void run_event(const driver::FileReport& file, const driver::RunReport& run, std::string_view progress,
                 const TestJson& more) {
    TestJson payload{{"path", file.name}, {"run", run.name}};
    payload.update(more);
    write({file.name, run.name}, fmt::format("  \"{}\"... {}", run.name, progress), "test_run", std::move(payload));
  }

  // Programs find the author's message in `detail`.
  void describe_assertion(const driver::AssertionValues& values, TestJson& diagnostic) const {
    const std::string summary = diagnostic["summary"];
    diagnostic["summary"] = "Test assertion failed";
    diagnostic["detail"] = summary.substr(summary.find(": ") + 2);
    if (!diagnostic.contains("snippet")) return;
    TestJson& snippet = diagnostic["snippet"];
    for (const auto& [name, text] : values.references)
      snippet["values"].push_back({{"traversal", name}, {"statement", "is " + text}});
    if (values.compared)
      snippet["test_assertion_expr"] = {{"lhs", values.compared->first},
                                        {"rhs", values.compared->second},
                                        {"warning", ""},
                                        {"show_verbose", verbose_}};
  }

  void report(Place place, const Diagnostics& diags, const std::vector<driver::AssertionValues>& failed) {
    const JsonContext context{compilation_.sources, compilation_.prefix,
                              [&](SourceRange range) { return compilation_.enclosing_block(range); }};
    for (const Diagnostic& diagnostic : diags.all()) {
      if (is_lint(diagnostic.kind)) continue;
      TestJson json = diagnostic_to_json(context, diagnostic);
      if (const driver::AssertionValues* values = values_of_assertion(diagnostic, failed))
        describe_assertion(*values, json);
      const bool error = diagnostic.severity == Severity::Error;
      const std::string message =
          fmt::format("{}: {}", error ? "Error" : "Warning", json["summary"].get<std::string>());
      write(place, message, "diagnostic", std::move(json), error ? "error" : "warn");
    }
  }

  JsonUi lines_;
  const driver::Compilation& compilation_;
  const bool verbose_;
  VerboseDocuments documents_;
  bool abandoned_ = false;
};

}  // namespace

std::unique_ptr<TestUi> make_json_test_ui(Session& session, const driver::Compilation& compilation, bool verbose) {
  return std::make_unique<JsonTestUi>(session, compilation, verbose);
}

}  // namespace pravo::cli
