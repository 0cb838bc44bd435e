#include "runtime/net/xml.h"

#include <algorithm>
#include <climits>
#include <memory>

#include <expat.h>

#include "runtime/net/late_library.h"

namespace pravo::remote {

namespace {

struct Expat {
  decltype(&::XML_ParserCreate) create = nullptr;
  decltype(&::XML_ParserFree) free = nullptr;
  decltype(&::XML_SetUserData) set_data = nullptr;
  decltype(&::XML_SetElementHandler) on_elements = nullptr;
  decltype(&::XML_SetCharacterDataHandler) on_text = nullptr;
  decltype(&::XML_SetStartDoctypeDeclHandler) on_doctype = nullptr;
  decltype(&::XML_StopParser) stop = nullptr;
  decltype(&::XML_Parse) parse = nullptr;
  std::string fault;

  Expat() {
    install::LateLibrary library("libexpat.so.1");
    library.find(create, "XML_ParserCreate");
    library.find(free, "XML_ParserFree");
    library.find(set_data, "XML_SetUserData");
    library.find(on_elements, "XML_SetElementHandler");
    library.find(on_text, "XML_SetCharacterDataHandler");
    library.find(on_doctype, "XML_SetStartDoctypeDeclHandler");
    library.find(stop, "XML_StopParser");
    library.find(parse, "XML_Parse");
    fault = library.fault();
  }
};

struct XmlReading {
  const Expat& expat;
  XML_Parser parser;
  std::vector<XmlElement> open = std::vector<XmlElement>(1);  // the first holds the root
};

void start_xml_element(void* data, const XML_Char* name, const XML_Char** /*attributes*/) {
  constexpr size_t kDeepest = 64;
  auto& reading = *static_cast<XmlReading*>(data);
  reading.open.push_back({name, {}, {}});
  if (reading.open.size() > kDeepest) reading.expat.stop(reading.parser, XML_FALSE);
}

void end_xml_element(void* data, const XML_Char* /*name*/) {
  std::vector<XmlElement>& open = static_cast<XmlReading*>(data)->open;
  XmlElement done = std::move(open.back());
  open.pop_back();
  open.back().children.push_back(std::move(done));
}

void take_xml_text(void* data, const XML_Char* text, int length) {
  static_cast<XmlReading*>(data)->open.back().text.append(text, static_cast<size_t>(length));
}

void refuse_doctype(void* data, const XML_Char* /*name*/, const XML_Char* /*system*/, const XML_Char* /*known*/,
                    int /*internal*/) {
  const auto& reading = *static_cast<XmlReading*>(data);
  reading.expat.stop(reading.parser, XML_FALSE);
}

}  // namespace

const XmlElement* XmlElement::child(std::string_view wanted) const {
  const auto found = std::ranges::find(children, wanted, &XmlElement::name);
  return found == children.end() ? nullptr : &*found;
}

std::string XmlElement::text_of(std::string_view wanted) const {
  const XmlElement* found = child(wanted);
  return found == nullptr ? std::string() : found->text;
}

std::expected<XmlElement, Failure> parse_xml(std::string_view document) {
  static const Expat kExpat;
  if (!kExpat.fault.empty())
    return std::unexpected(Failure{Failure::Kind::Permanent, "cannot load libexpat: " + kExpat.fault});
  const std::unique_ptr<XML_ParserStruct, decltype(kExpat.free)> parser(kExpat.create(nullptr), kExpat.free);
  if (parser == nullptr || document.size() > INT_MAX)
    return std::unexpected(Failure{Failure::Kind::Permanent, "the response is too large"});
  XmlReading reading{kExpat, parser.get()};
  kExpat.set_data(parser.get(), &reading);
  kExpat.on_elements(parser.get(), start_xml_element, end_xml_element);
  kExpat.on_text(parser.get(), take_xml_text);
  kExpat.on_doctype(parser.get(), refuse_doctype);
  if (kExpat.parse(parser.get(), document.data(), static_cast<int>(document.size()), XML_TRUE) != XML_STATUS_OK)
    return std::unexpected(Failure{Failure::Kind::Transient, "the response is not well-formed XML"});
  return std::move(reading.open.front().children.front());
}

}  // namespace pravo::remote
