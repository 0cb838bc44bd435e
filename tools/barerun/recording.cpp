#include "tools/barerun/recording.h"

#include <fstream>

namespace pravo::barerun {

bool write_recording(const std::string& path, const Recording& calls) {
  std::ofstream file(path, std::ios::binary);
  for (const Call& call : calls)
    file << static_cast<int>(call.method) << ' ' << call.after << ' ' << call.request.size() << ' '
         << call.response.size() << '\n'
         << call.request << call.response;
  return file.flush().good();
}

std::optional<Recording> read_recording(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  Recording calls;
  int method = 0;
  uint64_t after = 0;
  size_t request_size = 0;
  size_t response_size = 0;
  while (file >> method >> after >> request_size >> response_size) {
    Call call{static_cast<provider::Method>(method), after, std::string(request_size, 0),
              std::string(response_size, 0)};
    file.ignore(1);
    for (std::string* bytes : {&call.request, &call.response})
      file.read(bytes->data(), static_cast<std::streamsize>(bytes->size()));
    if (!file || after > calls.size()) return std::nullopt;
    calls.push_back(std::move(call));
  }
  if (!file.eof()) return std::nullopt;
  return calls;
}

}  // namespace pravo::barerun
