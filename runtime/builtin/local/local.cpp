#include "runtime/builtin/local/local.h"

namespace pravo::builtin {

sdk::Definition define_local() {
  sdk::Definition out;
  out.name = "local";
  out.body.description =
      "Manages files and runs commands on the machine that runs the configuration. Other machines have different "
      "files, so keep data that a team shares in a remote service.";
  out.resources = local_file_resources();
  out.data_sources = local_file_data_sources();
  out.data_sources.push_back(local_command_data_source());
  out.ephemerals = {local_command_ephemeral()};
  out.actions = {local_command_action()};
  out.functions = {direxists_function()};
  return out;
}

}  // namespace pravo::builtin
