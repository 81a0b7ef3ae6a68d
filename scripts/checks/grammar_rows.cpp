// SPDX-License-Identifier: BSL-1.0
// Prints the grammar for scripts/checks/grammar_gaps.py, one argument or block per line:
//
//     PATH KIND NAME LABELS TERRAFORM OPENTOFU
//
// Fields are separated by tabs. PATH is the file kind and the enclosing blocks. KIND is argument,
// block or reserved. LABELS is the label count. The last two are the first supporting versions.
#include <tfpp/grammar.hpp>

#include <cstdio>
#include <string>
#include <string_view>
#include <vector>

namespace {

using namespace tfpp::grammar;

std::string version_text(Version version) {
  if (version == never) return "never";
  return std::to_string(version.major) + "." + std::to_string(version.minor);
}

class RowPrinter {
 public:
  void print(const std::string& path, const BlockType& row) {
    for (const BlockType* outer : around_)
      if (outer == &row) return;
    around_.push_back(&row);
    for (const Argument& argument : row.arguments)
      print(path, "argument", argument.name, 0, argument.since);
    for (std::string_view reserved = row.reserved; !reserved.empty();)
      print(path, "reserved", take_word(reserved), 0, {});
    for (const NestedBlock& place : row.blocks) {
      const BlockType& nested = *place.type;
      print(path, "block", nested.name, nested.labels.size(), since_of(place));
      print(path + "/" + std::string(nested.name), nested);
    }
    around_.pop_back();
  }

 private:
  static void print(const std::string& path, const char* kind, std::string_view name,
                    std::size_t labels, Since since) {
    std::printf("%s\t%s\t%.*s\t%zu\t%s\t%s\n", path.c_str(), kind, static_cast<int>(name.size()),
                name.data(), labels, version_text(since.terraform).c_str(),
                version_text(since.opentofu).c_str());
  }

  std::vector<const BlockType*> around_{};
};

}  // namespace

int main() {
  RowPrinter printer;
  printer.print("module", module_file);
  printer.print("test", test_file);
  printer.print("mock", mock_file);
  printer.print("query", query_file);
}
