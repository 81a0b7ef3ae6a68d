// SPDX-License-Identifier: BSL-1.0
#include <tfpp/access.hpp>
#include <tfpp/evaluate.hpp>
#include <tfpp/expr.hpp>
#include <tfpp/file_kind.hpp>
#include <tfpp/fwd.hpp>
#include <tfpp/grammar.hpp>
#include <tfpp/implied_providers.hpp>
#include <tfpp/merge.hpp>
#include <tfpp/ostream.hpp>
#include <tfpp/required_providers.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/version.hpp>
#include <iostream>
#include <string>

namespace inspecting_program {

using namespace tfpp;

void print_images(const Document& doc) {
  for (const BlockView block : doc.resources("aws_*"))
    std::cout << block.address() << ": " << block.get("ami").value_or("none") << '\n';
}

int run() {
  static_assert(TFPP_VERSION_MAJOR > 0 || TFPP_VERSION_MINOR >= 2);
  static_assert(!version.empty());
  std::cout << (file_kind("main.tftest.json") == FileKind::test) << (file_syntax("main.tf") == Syntax::native)
            << grammar::find_argument(grammar::output_block, "value")->required << '\n';

  const std::string_view text = "[1, 2][3]";
  const ParsedSyntax parsed = parse_expression(text);
  EvaluationScope nothing;
  std::cout << evaluate(parsed.tree(), text, nothing).problems.size() << '\n';
  std::cout << var("a") + 1 << '\n';

  Document doc;
  Document other;
  doc.add(Resource("aws_instance", "web").set("ami", "ami-1"), Variable("env"));
  other.add(Resource("aws_instance", "db"), Variable("env"));
  for (const MergeConflict& conflict : merge(doc, other)) std::cout << conflict.identical << '\n';
  print_images(doc);

  Document().add(Terraform().block("required_providers", implied_providers(doc))).save("implied.tf.json");
  require_used_providers(doc, {{"aws", "hashicorp/aws", "~> 6.0"}});
  doc.save("main.tf.json");
  return 0;
}

}  // namespace inspecting_program
