#include "tools/pravoc/ui/query_ui.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "ir/diagnostics/runtime.h"
#include "ir/value/json_codec.h"
#include "runtime/show/generated_config.h"
#include "tools/pravoc/ui/json_ui.h"

namespace pravo::cli {

namespace {

using QueryJson = nlohmann::ordered_json;

// Marked parts become null.
QueryJson public_json(const Value& value) {
  if (any(value.marks()) || value.is_null()) return nullptr;
  if (!value.is_compound()) {
    const Result<std::string> text = encode_json(value);
    return text.ok() ? QueryJson::parse(*text) : QueryJson();
  }
  const bool keyed = value.is_keyed();
  QueryJson out = keyed ? QueryJson::object() : QueryJson::array();
  for (size_t i = 0; i < value.length(); ++i) {
    if (keyed)
      out[std::string(value.key(i).view())] = public_json(value.element(i));
    else
      out.push_back(public_json(value.element(i)));
  }
  return out;
}

// The paths of the parts that public_json() leaves out.
void add_hidden_paths(const Value& value, Path& path, std::vector<std::string>& out) {
  if (any(value.marks())) return out.push_back(path_to_string(path));
  for (size_t i = 0; value.is_compound() && i < value.length(); ++i) {
    path.push_back(value.kind() == ValueKind::Object ? PathStep::attribute(value.key(i))
                   : value.kind() == ValueKind::Map  ? PathStep::key(value.key(i))
                                                     : PathStep::at(i));
    add_hidden_paths(value.element(i), path, out);
    path.pop_back();
  }
}

// `name=a,region=b`
std::string identity_text(const Value& identity) {
  std::vector<std::string> parts;
  for (size_t i = 0; i < identity.length(); ++i) {
    const Value& part = identity.element(i);
    const std::string text = part.is_null()                     ? "<null>"
                             : part.kind() == ValueKind::String ? std::string(part.as_string())
                                                                : public_json(part).dump();
    parts.push_back(fmt::format("{}={}", identity.key(i).view(), text));
  }
  return printable(fmt::format("{}", fmt::join(parts, ",")));
}

}  // namespace

void QueryUi::list_started(const InstanceAddress& list, const Value& config) {
  if (json_ == nullptr) return;
  QueryJson start{{"address", list.to_string()}, {"resource_type", list.resource.type}};
  if (!config.is_null()) start["input_config"] = public_json(config);
  Path path;
  std::vector<std::string> hidden;
  add_hidden_paths(config, path, hidden);
  if (!hidden.empty()) start["sensitive_attribute_paths"] = hidden;
  json_->event("list_start", list.to_string() + ": Starting query...", std::move(start));
}

void QueryUi::list_completed(const InstanceAddress& list, std::vector<runtime::FoundObject> found) {
  const std::vector<runtime::FoundObject>& objects = found_[list] = std::move(found);
  if (json_ == nullptr) return;
  const std::string address = list.to_string();
  for (const runtime::FoundObject& object : objects) {
    QueryJson result{{"address", address},
                     {"display_name", object.display_name},
                     {"identity", public_json(object.identity)},
                     {"identity_version", object.identity_version},
                     {"resource_type", list.resource.type}};
    if (!object.resource.is_null()) result["resource_object"] = public_json(object.resource);
    if (generates_) {
      result["config"] = object.config;
      result["import_config"] = object.import_config;
    }
    json_->event("list_resource_found", address + ": Result found", std::move(result));
  }
  json_->event("list_complete", address + ": List complete",
               {{"address", address}, {"resource_type", list.resource.type}, {"total", objects.size()}});
}

std::string QueryUi::table() const {
  std::string out;
  for (const auto& [list, objects] : found_) {
    std::vector<std::string> identities;
    size_t width = 0;
    for (const runtime::FoundObject& object : objects)
      width = std::max(width, identities.emplace_back(identity_text(object.identity)).size());
    for (size_t i = 0; i < objects.size(); ++i)
      out += fmt::format("{}   {:<{}}   {}\n", printable(list.to_string()), identities[i], width,
                         printable(objects[i].display_name));
    if (!objects.empty()) out += '\n';
  }
  return out;
}

void QueryUi::warn_of_empty_lists(Diagnostics& diags) const {
  std::vector<std::string> empty;
  for (const auto& [list, objects] : found_)
    if (objects.empty()) empty.push_back(fmt::format("`{}`", list.to_string()));
  if (!empty.empty()) diags.emit({}, diag::EmptyList, fmt::format("{}", fmt::join(empty, ", ")));
}

std::string QueryUi::generated_config() const {
  std::string out;
  for (const auto& [list, objects] : found_) {
    if (!objects.empty()) out += "\n# __generated__ by Terraform";
    for (const runtime::FoundObject& object : objects)
      out += fmt::format("\n{}\n\n{}\n", object.config, object.import_config);
  }
  return out.empty() ? out : std::string(runtime::generated_header()) + out;
}

}  // namespace pravo::cli
