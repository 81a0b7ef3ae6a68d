// SPDX-License-Identifier: BSL-1.0
#include <tfpp/save.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/value.hpp>
#include <optional>

namespace values_program {

using namespace tfpp;

int run() {
  const std::optional<int> unset;
  Document doc;
  doc.add(Variable("home").default_("${HOME}"));
  doc.add(Locals({{"text", "${HOME}"}, {"price", number("0.10")}, {"none", nullptr}, {"omitted", unset}}));
  doc.save("main.tf.json");
  return 0;
}

}  // namespace values_program
