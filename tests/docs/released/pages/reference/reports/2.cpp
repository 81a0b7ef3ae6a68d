#include <tfpp/diff.hpp>
#include <tfpp/tfpp.hpp>

#include <iostream>
#include <set>
#include <string>

using namespace tfpp;

int main() {
  const Document before = Document().add(Resource("acme_door", "front").set("pin", "1234"));
  const Document after = Document().add(Resource("acme_door", "front").set("pin", "4321"));
  std::set<std::string> addresses;
  for (const Change& change : diff(before, after)) addresses.insert(change.address);
  for (const std::string& address : addresses) std::cout << address << '\n';
}
