#include "tools/barerun/identifiers.h"

#include <algorithm>
#include <fstream>
#include <vector>

#include <llvm/ADT/StringExtras.h>

namespace pravo::barerun {

namespace {

constexpr size_t kShortestIdentifier = 8;
constexpr char kMsgpackString8 = '\xd9';  // the next byte is a length, which may look like a letter

// The runs of letters, digits and hyphens that could be identifiers.
std::vector<std::string_view> identifier_words(std::string_view bytes) {
  std::vector<std::string_view> words;
  for (size_t begin = 0, end = 0; begin < bytes.size(); begin = end + 1) {
    end = begin;
    while (end < bytes.size() && (llvm::isAlnum(bytes[end]) || bytes[end] == '-')) ++end;
    const std::string_view word = bytes.substr(begin, end - begin);
    if (word.size() >= kShortestIdentifier && std::any_of(word.begin(), word.end(), llvm::isDigit))
      words.push_back(word);
    if (end < bytes.size() && bytes[end] == kMsgpackString8) ++end;
  }
  return words;
}

template <typename Known>
std::vector<std::string_view> new_words(std::string_view request, std::string_view response, const Known& known) {
  const std::vector<std::string_view> asked = identifier_words(request);
  std::set<std::string_view> seen(asked.begin(), asked.end());
  std::vector<std::string_view> out;
  for (std::string_view word : identifier_words(response))
    if (!known.contains(word) && seen.insert(word).second) out.push_back(word);
  return out;
}

}  // namespace

Identifiers::Identifiers(const std::string& path) {
  std::ifstream file(path);
  for (std::string recorded, live; file >> recorded >> live;) {
    live_of_recorded_[recorded] = live;
    live_.insert(live);
  }
}

bool Identifiers::save(const std::string& path) const {
  std::ofstream file(path);
  for (const auto& [recorded, live] : live_of_recorded_) file << recorded << ' ' << live << '\n';
  return file.flush().good();
}

std::string Identifiers::rewrite(std::string request) const {
  for (std::string_view word : identifier_words(request))
    if (auto found = live_of_recorded_.find(word); found != live_of_recorded_.end())
      std::copy(found->second.begin(), found->second.end(), request.begin() + (word.data() - request.data()));
  return request;
}

void Identifiers::learn(const Call& recorded, std::string_view request, std::string_view response) {
  const std::vector<std::string_view> before = new_words(recorded.request, recorded.response, live_of_recorded_);
  const std::vector<std::string_view> now = new_words(request, response, live_);
  for (size_t i = 0; i < std::min(before.size(), now.size()); ++i) {
    if (before[i].size() != now[i].size()) continue;
    live_of_recorded_.emplace(before[i], now[i]);
    live_.emplace(now[i]);
  }
}

}  // namespace pravo::barerun
