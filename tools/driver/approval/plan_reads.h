// What a plan has read, and which of it goes into its changes, outputs and provisioners.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "tools/driver/run/provisioner_files.h"
#include "tools/driver/run/run.h"

namespace pravo::driver {

// A data source that the plan has read.
struct DataRead {
  InstanceAddress address;
  Value result;                       // an object
  bool is_replayable = false;         // it neither builds a file nor reads another state
  std::set<std::string> arguments{};  // the attributes that its block sets
  std::set<std::string> used{};       // those that go into an object, an output or a provisioner that runs
  // By `ATTRIBUTE` or `ATTRIBUTE["KEY"]`, what goes into a part that no diff shows: an unknown or hidden value, or a
  // provisioner.
  std::map<std::string, Value> unseen{};
};

struct PlanReads {
  std::vector<DataRead> data;
  std::map<std::string, FileRead> files;       // by path, or by the data source that has built one
  std::map<std::string, std::string> servers;  // Plan::server_arguments
  std::set<std::string> unseen_variables;      // of the root, that reach a provider or a part that no diff shows
};

PlanReads reads_of(const Run& run, const runtime::Plan& plan, const EarlierChanges& earlier = {});

// Every part of a result that `DataRead::unseen` could name.
std::map<std::string, Value> parts_of_result(const Value& result);

}  // namespace pravo::driver
