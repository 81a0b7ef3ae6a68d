#include <tfpp/tfpp.hpp>

#include <optional>
using namespace tfpp;

int main() {
  const std::optional<int> unset;
  Document doc;
  doc.add(Variable("home").default_("${HOME}"));
  doc.add(Locals({{"text", "${HOME}"}, {"price", number("0.10")}, {"none", nullptr}, {"omitted", unset}}));
  doc.save("main.tf.json");
}
