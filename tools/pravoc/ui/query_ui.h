// What `query` prints, as Terraform does: a table for people, or events for programs.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "ir/diagnostics/diagnostics.h"
#include "runtime/exec/plan/query.h"

namespace pravo::cli {

class JsonUi;

class QueryUi : public runtime::QueryListener {
 public:
  // With `json`, results are written as they are found.
  QueryUi(JsonUi* json, bool generates) : json_(json), generates_(generates) {}

  bool wants_config() const override { return generates_; }
  void list_started(const InstanceAddress& list, const Value& config) override;
  void list_completed(const InstanceAddress& list, std::vector<runtime::FoundObject> found) override;

  // A table for each list that has results, in the order of addresses.
  std::string table() const;
  void warn_of_empty_lists(Diagnostics& diags) const;
  // The file of -generate-config-out; empty if nothing was found.
  std::string generated_config() const;

 private:
  JsonUi* json_;
  bool generates_;
  std::map<InstanceAddress, std::vector<runtime::FoundObject>> found_;
};

}  // namespace pravo::cli
