// Marks likely secrets at their sources, in an evaluation that only decides what is shown. The marks then follow every
// transformation. They are `sensitive` marks, which can change what fails, so no result may come from such an
// evaluation.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <tuple>

#include "ir/program/program.h"
#include "passes/analysis/secret_classifier.h"

namespace pravo::passes {

struct SecretSources;

class SecretMarker {
 public:
  // Without `sources`, it goes by names and shapes alone.
  explicit SecretMarker(const Program& program, const SecretSources* sources = nullptr)
      : program_(&program), sources_(sources) {}

  // The value of an instruction with further marks. A variable and an output have no operands.
  Value operator()(const ModuleBody& body, InstId id, ValueRefs operands, const Value& value);
  // A value from outside of the configuration. Keys stay unmarked, so that instances can be named.
  Value mark_input(const Value& value, Suspicion suspicion) { return mark(value, suspicion, true); }
  // Adds its unmarked strings to `released`.
  void release(const Value& value);
  // Also marks a whole document that a secret is decoded from.
  Value mark_for_display(const ModuleBody& body, InstId id, std::string_view name, const Value& value);

  // Told of each string or number that is taken for a secret: as a whole, or for its secret_parts().
  std::function<void(const Value&, bool is_whole)> on_secret = [](const Value&, bool) {};
  // The strings that `nonsensitive` has returned, with which users correct a guess.
  std::set<std::string, std::less<>> released;
  // The names at which it has marked something, as SecretNames has them, by the instruction that had the value. Those
  // of mark_input() have no body.
  using Site = std::pair<const ModuleBody*, InstId>;
  std::map<Site, std::set<std::string, std::less<>>> guesses;

 private:
  struct FileText {
    Str text;  // held, so that no other string gets its address
    Suspicion of_path = Suspicion::None;
    bool is_declared = false;  // it had a mark already
  };

  Value mark_by_kind(const ModuleBody& body, InstId id, ValueRefs operands, const Value& value);
  Value mark_used(const ModuleBody& body, InstId id, const Value& value, bool for_display);
  Value mark_named(std::string_view name, const Value& value, Suspicion suspicion, bool is_input);
  Value mark_variable(const ModuleBody& body, InstId id, Value value);
  Value mark(const Value& value, Suspicion suspicion, bool is_input);
  Value mark_scalar(const Value& value, Suspicion suspicion, bool is_input) const;
  Value mark_selected(std::string_view name, const Value& value);
  Value mark_file(std::string_view path, const Value& value);
  Value mark_decoded(const Value& text, const Value& value);

  const Program* program_;
  const SecretSources* sources_;
  Site site_{};
  bool is_inside_secret_ = false;  // a guess there hides nothing more
  std::map<const char*, FileText> files_;
  // Many instances get one shared value. The original is held, so that no other gets its bits.
  std::map<std::tuple<std::pair<uint64_t, uint64_t>, Suspicion, bool>, std::pair<Value, Value>> marked_;
};

}  // namespace pravo::passes
