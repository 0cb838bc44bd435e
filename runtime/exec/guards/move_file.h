// The source text that moves objects out of one directory or into it, for all of its environments.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "runtime/exec/guards/move_search.h"

namespace pravo::runtime {

class MoveFile {
 public:
  void add_import(const RootMove& move);
  void add_removal(const RootObject& old);
  // An object that is destroyed and does not move must not be forgotten with the others of its block.
  void add_destroy(const RootObject& old);
  // As in WaitingEnvironments.
  void add_waiting(const EnvironmentSelector& selector, const std::set<std::string>& values, bool is_complement);

  // Empty if nothing moves.
  std::string text() const;

 private:
  std::string waiting_source() const;
  std::string removals_source() const;
  std::string import_source(const InstanceAddress& address, const std::vector<RootMove>& moves) const;

  std::map<InstanceAddress, std::vector<RootMove>> imports_;
  std::set<InstanceAddress> removals_;
  std::set<std::string> partial_;  // blocks that have other instances too
  std::set<std::string> environments_;
  std::set<std::string> conditions_;
};

}  // namespace pravo::runtime
