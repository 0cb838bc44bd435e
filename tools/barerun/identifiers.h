// A cloud chooses new identifiers each time an object is created, so a recorded request that names an object must be
// rewritten before it is sent again. Identifiers of one kind have one length, which lets this work on encoded bytes.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>

#include "tools/barerun/recording.h"

namespace pravo::barerun {

class Identifiers {
 public:
  // From a file that save() wrote. A missing file has none.
  explicit Identifiers(const std::string& path);
  bool save(const std::string& path) const;

  std::string rewrite(std::string request) const;
  // Pairs, in order, the words that each of the two responses is the first to mention.
  void learn(const Call& recorded, std::string_view request, std::string_view response);

 private:
  std::map<std::string, std::string, std::less<>> live_of_recorded_;
  std::set<std::string, std::less<>> live_;
};

}  // namespace pravo::barerun
