// What a plan has read, and which of it goes into its changes, outputs and provisioners.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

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

std::vector<DataRead> data_reads_of(const Run& run, const runtime::Plan& plan);

// Every part of a result that `DataRead::unseen` could name.
std::map<std::string, Value> parts_of_result(const Value& result);

// The digests of the files that the plan has read, by path, and of those that it has built, by data source.
std::map<std::string, std::string> file_reads_of(const Run& run, const runtime::Plan& plan);

}  // namespace pravo::driver
