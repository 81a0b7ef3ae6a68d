#include <tfpp/load.hpp>
#include <tfpp/refactor.hpp>
#include <tfpp/scope.hpp>
#include <tfpp/tfpp.hpp>

#include <filesystem>
#include <iostream>
#include <map>
#include <regex>
using namespace tfpp;

Document stack() {
  Document doc;
  doc.add(Terraform().backend("local", {{"path", "../terraform.shop.tfstate"}}));
  for (const char* team : {"jobs", "mail"})
    Scope(doc, team).add(Resource("random_pet", "name").set("prefix", team));
  Scope(doc, "api").add(Resource("random_pet", "api").set("length", 3));
  return doc;
}

void pair_by_name(const Document& old, Document& doc) {
  const std::regex hash("_[0-9A-F]{8}$");
  std::map<std::string, std::vector<std::string>> by_short_address;
  for (const char* type : {"resource", "module"})
    for (const BlockView& block : old.blocks(type))
      by_short_address[std::regex_replace(block.address(), hash, "")].push_back(block.address());

  for (const auto& [to, from] : by_short_address)
    if (from.size() == 1 && doc.find(to) && !doc.find(from[0])) doc.add(Moved(from[0], to));
}

int main() {
  const Document old = load_file("old/cdk.tf.json").value();
  Document doc = stack();
  pair_by_name(old, doc);

  const MoveSuggestions rest = suggest_moves(old, doc);
  doc.add(rest.blocks());
  std::cout << rest;

  std::filesystem::create_directories("infra");
  doc.save("infra/main.tf.json");
}
