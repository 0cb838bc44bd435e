// The world that functions see at run time: files, clock, random numbers, templates.
#pragma once

#include <atomic>
#include <memory>
#include <string>
#include <unordered_map>

#include "ir/base/environment.h"
#include "ir/eval/eval_host.h"
#include "ir/program/program.h"

namespace pravo::runtime {

class SourceCompiler;

class WorldHost : public EvalHost {
 public:
  struct Options {
    std::string directory = ".";  // where relative paths start
    Environment environment;
    SourceCompiler* compiler = nullptr;      // null: templates are refused
    Moment plan_moment;                      // plantimestamp()
    bool defer_impure = true;                // clock and random numbers stay unknown
    const std::atomic<int>* stop = nullptr;  // of the loops in templates, as in InterpreterOptions
    Dialect dialect = Dialect::NotChosen;    // in OpenTofu's, templates may render templates
  };
  explicit WorldHost(Options options) : options_(std::move(options)) {
    options_.directory = options_.environment.resolve(options_.directory);
  }

  Result<bool> read_file(std::string_view path, TakePart take) override;
  Result<FileKind> file_kind(std::string_view path) override;
  Result<std::vector<DirectoryEntry>> list_directory(std::string_view path) override;
  Result<std::string> working_directory() override;
  Result<std::string> home_directory() override;
  Result<Moment> now() override;
  Result<Moment> plan_timestamp() override { return options_.plan_moment; }
  Result<bool> random(std::span<uint8_t> bytes) override;
  Result<Value> render_template(std::string_view text, std::string_view name, const Value& variables) override;
  bool defer_impure() const override { return options_.defer_impure; }
  Dialect dialect() const override { return options_.dialect; }

 protected:
  std::string resolve(std::string_view path) const;

 private:
  Options options_;
  // Templates that were compiled, by text and names of variables: many instances render the same one.
  std::unordered_map<std::string, std::shared_ptr<const Program>> templates_;
  unsigned template_depth_ = 0;  // how many templates are being rendered
};

}  // namespace pravo::runtime
