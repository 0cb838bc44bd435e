// The world that functions see in the tests of ir.
#pragma once

#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "ir/eval/eval_host.h"
#include "ir/value/value.h"

namespace pravo::testing {

struct Scope {
  std::map<std::string, Value, std::less<>> names;
};

// Renders a template with what expression_for_test.h knows of the language.
Result<Value> render_for_test(std::string_view text, const Scope& scope, EvalHost& host);

// Files below a directory; a clock and dice that always give the same.
class DirectoryHost : public EvalHost {
 public:
  explicit DirectoryHost(std::filesystem::path root) : root_(std::move(root)) {}

  Result<bool> read_file(std::string_view path, TakePart take) override {
    std::filesystem::path full = root_ / path;
    if (std::filesystem::is_directory(full)) return fail(EvalErrorKind::Host, "it is a directory");
    std::ifstream in(full, std::ios::binary);
    if (!in) return fail(EvalErrorKind::Missing, "no such file");
    take(std::string(std::istreambuf_iterator<char>(in), {}));
    return true;
  }
  Result<FileKind> file_kind(std::string_view path) override {
    std::filesystem::path full = root_ / path;
    if (std::filesystem::is_regular_file(full)) return FileKind::Regular;
    if (std::filesystem::is_directory(full)) return FileKind::Directory;
    return std::filesystem::exists(full) ? FileKind::Other : FileKind::None;
  }
  Result<std::vector<DirectoryEntry>> list_directory(std::string_view path) override {
    std::vector<DirectoryEntry> entries;
    std::error_code error;
    for (const auto& entry : std::filesystem::directory_iterator(std::filesystem::absolute(root_ / path), error))
      entries.push_back({entry.path().filename(), *file_kind(entry.path().native()), entry.is_symlink()});
    return entries;
  }
  Result<std::string> working_directory() override { return root_.string(); }
  Result<std::string> home_directory() override { return std::string("/home/someone"); }
  Result<Moment> now() override { return Moment{1'700'000'000, 5}; }
  Result<Moment> plan_timestamp() override { return Moment{1'600'000'000, 0}; }
  Result<bool> random(std::span<uint8_t> bytes) override {
    uint8_t next = 0;
    for (uint8_t& b : bytes) b = next++;
    return true;
  }
  Result<Value> render_template(std::string_view text, std::string_view, const Value& variables) override {
    if (++rendering_ > 50) return fail(EvalErrorKind::Limit, "the templates nest too deep");
    Scope scope;
    for (size_t i = 0; i < variables.length(); ++i) scope.names.emplace(variables.key(i).view(), variables.element(i));
    Result<Value> rendered = render_for_test(text, scope, *this);
    --rendering_;
    return rendered;
  }
  bool defer_impure() const override { return false; }

 private:
  std::filesystem::path root_;
  int rendering_ = 0;
};

}  // namespace pravo::testing
