// What the compiler has inferred about the expressions of a file: types, marks and values. Roots are compiled
// only when something is asked.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "ir/program/program.h"
#include "ir/schema/index_match.h"
#include "ir/schema/schema.h"
#include "ir/value/marks.h"
#include "ir/value/type.h"
#include "tools/driver/editor/analysis/findings_by_file.h"
#include "tools/driver/editor/analysis/workspace.h"
#include "tools/driver/editor/terraform/project.h"
#include "tools/driver/editor/value_table.h"

namespace pravo::driver::editor::terraform {

class LinkedRoots;

struct ValueMarks {
  MarkSet whole = MarkSet::None;
  MarkSet anywhere = MarkSet::None;
  bool pending = false;  // the text is newer than a snapshot, so it may have any mark
};

struct MarkOrigins {
  std::vector<std::string> parts;                            // that carry the mark, such as `.password`
  std::vector<std::pair<std::string, std::string>> sources;  // name, which may be empty, and `FILE:LINE`
};

// Objects become dynamic. The attribute names that are inferred for a marked value are part of its data.
Type without_attribute_names(const Type& type);

// A span is that of an expression, of the header of a block, or of the name of a local value. Marks are joined over
// the calls of the module.
class Facts {
 public:
  // `path` selects the roots. With Freshness::Recent, nothing may be known about text that was just edited.
  Facts(Project& project, std::string path, Freshness freshness);
  Facts(const Facts&) = delete;
  Facts& operator=(const Facts&) = delete;
  ~Facts();

  // `constraints` are those of the module, and may be empty.
  const ProviderSchema* provider(const std::string& address, const std::string& constraints);
  const ReleaseChoice& release(const std::string& address, const std::string& constraints);
  // Dynamic if it is not known. So are the objects in a marked value.
  Type type(const Document& document, Span span);
  ValueMarks marks(const Document& document, Span span);
  MarkOrigins origins(const Document& document, Span span, MarkSet mark);
  // These two have no rows unless all snapshots are current. `name` is that of the argument or the reference.
  ValueTable values(const Document& document, Span span, std::string_view name);
  // The numbers of instances, for each header of a block.
  std::vector<ValueTable> counts(const Document& document, std::span<const Span> headers);
  // The root whose state the `terraform_remote_state` with this header reads; null if it is not known.
  const Module* state_writer(const Document& document, Span header);

 private:
  class Root;
  struct Found;
  const std::vector<std::string>& directories();
  Root* root(size_t index);
  std::optional<SourceRange> compiled_range(const Root& compiled, const Document& document, Span span);
  std::optional<Found> find(const Root& compiled, const Document& document, Span span);

  // `subject` gives the instruction to evaluate for that of a span, or an invalid one.
  std::vector<ValueTable> evaluate(const Document& document, std::span<const Span> spans, std::string_view name,
                                   InstId (*subject)(const ModuleBody&, InstId));

  Project& project_;
  std::string path_;
  Freshness freshness_;
  std::unique_ptr<LinkedRoots> links_;
  std::map<std::pair<const Document*, uint32_t>, const Module*> writers_;
  std::optional<std::vector<std::string>> directories_;
  bool has_more_roots_ = false;
  std::vector<std::shared_ptr<const Snapshot>> snapshots_;
  // From the editor's text of a file to that of a snapshot; nothing if they are equal.
  std::map<std::pair<const Root*, FileId>, std::optional<TextDifference>> differences_;
  std::vector<std::unique_ptr<SchemaSource>> schemas_;
  std::map<std::pair<std::string, std::string>, ReleaseChoice> releases_;  // by address and constraints
};

}  // namespace pravo::driver::editor::terraform
