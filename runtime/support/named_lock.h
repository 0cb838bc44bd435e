// Lets one thread fill an entry of a cache while the others wait for it, as the roots of a preview need.
#pragma once

#include <map>
#include <mutex>
#include <string>

namespace pravo::runtime {

inline std::unique_lock<std::mutex> lock_by_name(const std::string& name) {
  static std::mutex guard;
  static std::map<std::string, std::mutex> all;
  std::unique_lock finding(guard);
  std::mutex& own = all[name];
  finding.unlock();
  return std::unique_lock(own);
}

}  // namespace pravo::runtime
