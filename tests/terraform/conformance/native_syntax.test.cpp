// SPDX-License-Identifier: BSL-1.0
#include "support/long_expressions.hpp"
#include "support/process.hpp"
#include "support/random_document.hpp"
#include "support/random_module.hpp"
#include "support/terraform.hpp"
#include <tfpp/impl/language/hcl/text.hpp>
#include <tfpp/load.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

namespace native_judged_tests {

using namespace tfpp;
using namespace tfpp_test;

/// `terraform fmt` drops labels that contain `$` or `%`, and escapes invisible characters in
/// labels. It also drops the key of `a[null]`. This replaces whatever it might change so.
std::string without_fmt_defects(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    const std::string_view line = detail::take_line(text);
    const std::size_t labels =
        detail::text::identifier_end(line, std::min(line.find_first_not_of(' '), line.size()));
    const bool is_nested_block = line.starts_with(' ') && line.substr(labels).starts_with(" \"") &&
                                 (line.ends_with("\" {") || line.ends_with("\" {}"));
    const bool is_unusual = std::ranges::any_of(
        line, [](char c) { return c == '$' || c == '\\' || c == '%' || c < ' ' || c > '~'; });
    out += is_nested_block && is_unusual
               ? detail::joined({line.substr(0, labels), " \"x", line.substr(line.rfind('"'))})
               : line;
    out += '\n';
  }
  // A comment may stand next to the key. Elsewhere, these words are formatted like any other name.
  for (const std::string_view key : {"null", "true", "false"})
    for (std::size_t at = 0; (at = out.find(key, at)) != std::string::npos;) out[at + 3] = 'x';
  return out;
}

BOOST_AUTO_TEST_SUITE(native_judged, *needs_terraform())

BOOST_AUTO_TEST_CASE(terraform_fmt_leaves_random_documents_alone, *random_test()) {
  const ScratchDirectory folder;
  for (std::uint32_t number = 0; number < 250 * test_rounds(); ++number) {
    Random random(number);
    Parts parts;
    const RandomDocument built = any_document(random, parts);
    folder.write({{std::to_string(number) + ".tf", without_fmt_defects(native_text_of(built))}});
    if (number % 4 != 0) continue;
    folder.write({{std::to_string(number) + "_broken.tf",
                   to_hcl(*load(file_of_long_expressions(random), {.name = "main.tf"}),
                          {.line_width = random.between(1U, 120U)})}});
  }
  std::vector<std::string> environment = environment_without("TF_");
  environment.emplace_back("CHECKPOINT_DISABLE=1");
  const ProcessResult result = run_process({tfpp_test::TerraformJudge::program(), "fmt", "-check",
                                            "-diff", "-no-color", folder.path().string()},
                                           environment);
  BOOST_TEST(result.status == 0, "TFPP_TEST_SEED=" << test_seed() << '\n'
                                                   << result.out << result.err);
}

BOOST_AUTO_TEST_CASE(strings_and_templates_have_the_same_value_in_both_syntaxes, *random_test()) {
  Random random(5);
  const std::string line_ends[] = {"", "\n", "\n  ", "\n\n", "\n \n", "\nEOT\n"};
  const auto text = [&] {
    std::string out;
    for (int i = random.between(0, 4); i > 0; --i)
      out.append(random.pick(hostile_pieces)).append(random.pick(line_ends));
    return out;
  };
  Document document;
  document.add(Locals{{"x", "X"}});
  for (std::size_t i = 0; i < 400 * test_rounds(); ++i)
    document.add(Output("o" + std::to_string(i))
                     .value({{"text", text()},
                             {"template", tmpl("{}{}{}", text(), local("x"), text())},
                             {text(), 1}}));
  const auto native = TerraformJudge::outputs({{"main.tf", to_hcl(document)}});
  for (const auto& [name, value] : TerraformJudge::outputs({{"main.tf.json", to_json(document)}}))
    BOOST_TEST(native.at(name) == value,
               "TFPP_TEST_SEED=" << test_seed() << ' ' << native.at(name) << " is not " << value);
}

BOOST_AUTO_TEST_CASE(terraform_accepts_random_modules, *random_test()) {
  for (std::uint32_t round = 0; round < test_rounds(); ++round) {
    Files files{{"leaf/main.tf",
                 "variable a {}\nvariable b { default = null }\noutput x { value = var.a }"}};
    Document root;
    for (std::uint32_t i = 0; i < 40; ++i) {
      Random random(round * 40 + i);
      Parts parts;
      const std::string name = "m" + std::to_string(i);
      files[name + "/main.tf"] =
          to_hcl(RandomModule(random, parts, "../leaf", /*is_root=*/false).document());
      root.add(Module(name).source("./" + name));
    }
    files["main.tf"] = to_hcl(root);
    const Verdict verdict = TerraformJudge::init_and_validate(files);
    BOOST_TEST(verdict.valid, "TFPP_TEST_SEED=" << test_seed() << ' ' << verdict);
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace native_judged_tests
