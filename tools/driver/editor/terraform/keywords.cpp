#include "tools/driver/editor/terraform/keywords.h"

#include <span>
#include <utility>

namespace pravo::driver::editor::terraform {

namespace {

using KeywordRow = std::pair<std::string_view, std::string_view>;

constexpr KeywordRow kBodyKeywords[] = {
    {"action", "An operation of a provider that an `action_trigger` or `-invoke` runs."},
    {"action_trigger", "Invokes actions before or after the object is created or updated."},
    {"actions", "The actions to invoke, in order."},
    {"alias", "Names an additional configuration of the provider."},
    {"assert", "A condition that the check or the test expects to hold."},
    {"backend", "Where the state is stored."},
    {"check", "Conditions that are reported as warnings after each plan and apply."},
    {"connection", "How provisioners reach the remote machine."},
    {"const", "Whether the value must be known before the run, so that module sources can use it."},
    {"count", "Creates this number of instances, which `count.index` tells apart."},
    {"create_before_destroy", "Creates the replacement before the old object is destroyed."},
    {"data", "Reads an existing object. The result is stored in the state."},
    {"default", "The value of the variable if none is given."},
    {"depends_on", "Dependencies in addition to those that references imply."},
    {"deprecated", "Warns callers that set this variable or use this output, with this advice."},
    {"dynamic", "Generates one nested block for each element of a collection."},
    {"enabled", "Whether the block has its one instance. If not, its value is null."},
    {"ephemeral", "Ephemeral values last for one run and are never stored in a plan or a state."},
    {"events", "Any of `before_create`, `after_create`, `before_update` and `after_update`."},
    {"for_each", "Repeats the block for each element of a collection."},
    {"ignore_changes", "Arguments whose changes do not cause an update."},
    {"ignore_nested_deprecations", "Silences the deprecation warnings that arise inside the called module."},
    {"import", "Brings an existing object into the state."},
    {"lifecycle", "Controls how objects are replaced and destroyed, and holds their conditions."},
    {"locals", "Names values for use in this module."},
    {"module", "Calls another module."},
    {"moved", "Gives objects in the state a new address instead of replacing them."},
    {"nullable", "Whether the variable may be null. If not, null selects the default."},
    {"output", "A value that the module returns."},
    {"parallel", "Lets runs that share neither a state nor outputs execute at the same time."},
    {"postcondition", "A condition that is checked after the object is planned, read or changed."},
    {"precondition", "A condition that is checked before the block is evaluated."},
    {"destroy", "With `false`, the object is removed from the state instead of being destroyed."},
    {"prevent_destroy", "Refuses any plan that destroys the object."},
    {"provider", "A provider configuration."},
    {"providers", "Maps the provider configurations of the called module to those of the caller."},
    {"provisioner", "Runs a command or copies a file when the object is created or destroyed."},
    {"removed", "Takes objects out of the state, with or without destroying them."},
    {"replace_triggered_by", "Replaces the object when one of these resources or attributes changes."},
    {"required_providers", "The sources and versions of the module's providers."},
    {"resource", "An object that is created, updated and destroyed."},
    {"sensitive", "Hides the value in output. It is still stored in plans and states."},
    {"validation", "A condition that the variable's value must meet."},
    {"variable", "An input of the module."},
};

constexpr KeywordRow kScopeKeywords[] = {
    {"action", "The module's actions, for the `actions` of an `action_trigger` block."},
    {"count", "`count.index` is the number of this instance, from 0."},
    {"data", "The module's data sources."},
    {"each", "The `key` and the `value` of this instance's element of `for_each`."},
    {"ephemeral", "The module's ephemeral resources."},
    {"local", "The module's local values."},
    {"module", "The module's calls of other modules."},
    {"output", "The outputs of the module under test."},
    {"path", "The directories of this `module` and of the `root` module, and the working directory `cwd`."},
    {"run", "The outputs of earlier runs."},
    {"self", "This instance of the resource."},
    {"terraform", "The name of the `workspace`, and whether the run is `applying`."},
    {"var", "The module's input variables."},
};

std::string_view keyword_text(std::span<const KeywordRow> rows, std::string_view name) {
  for (const KeywordRow& row : rows)
    if (row.first == name) return row.second;
  return {};
}

}  // namespace

std::string_view body_keyword_text(std::string_view name) { return keyword_text(kBodyKeywords, name); }
std::string_view scope_keyword_text(std::string_view name) { return keyword_text(kScopeKeywords, name); }

}  // namespace pravo::driver::editor::terraform
