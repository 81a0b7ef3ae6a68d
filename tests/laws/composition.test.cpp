// SPDX-License-Identifier: BSL-1.0
// Composing keeps values: `f(x)` has the value of `f(local("x"))`, where that local is `x`.
// Terraform computes both. A splat that is still open is the exception, because steps continue it.
#include "support/hostile_text.hpp"
#include "support/terraform.hpp"
#include <tfpp/access.hpp>
#include <tfpp/expr.hpp>
#include <tfpp/load.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <iterator>
#include <string>
#include <vector>

namespace laws_composition_tests {

using namespace tfpp;
using tfpp_test::Random;
using X = const Value&;
using Operation = Expr (*)(X);
using Detour = Value (*)(X);

Expr in_place_of_x(const char* source, X x) {
  return substitute(expr(source), {AddressKind::variable, "", "x"}, to_expr(x));
}

Expr attribute(X x) { return to_expr(x).attr("id"); }

/// No result is an open splat, so each can be an operand in turn.
std::vector<Operation> operations() {
  return {
      [](X x) { return -to_expr(x); },
      [](X x) { return !to_expr(x); },
      [](X x) { return local("n") - x; },
      [](X x) { return x * local("n"); },
      [](X x) { return local("n") % x; },
      [](X x) { return x < local("n"); },
      [](X x) { return local("no") == x; },
      [](X x) { return x && local("no"); },
      [](X x) { return cond(x, "yes", "no"); },
      [](X x) { return cond(local("no"), x, x); },
      [](X x) { return tmpl("a {} b", x); },
      [](X x) { return tmpl("{}{}", x, local("n")); },
      [](X x) { return tmpl("${}{{%{}", x, x); },
      [](X x) { return Template().interpolate(x).interpolate(x).literal("\n").expr(); },
      [](X x) { return template_if(x, "yes", "no"); },
      [](X x) { return template_if(local("no"), "", x); },
      [](X x) { return template_for(List{1, 2}, [&](const Expr&) { return x; }); },
      [](X x) { return template_for(x, [](const Expr& v) { return fn::jsonencode(v); }); },
      attribute,
      [](X x) { return to_expr(x)[0]; },
      [](X x) { return to_expr(x)["id"]; },
      [](X x) { return local("hosts")[x]; },
      [](X x) { return to_expr(List{to_expr(x).splat()}); },
      [](X x) { return to_expr(List{to_expr(x).splat()[0]}); },
      [](X x) { return call("tostring", x); },
      [](X x) { return call("concat", expand(x)); },
      [](X x) { return for_list(x, [](const Expr& k, const Expr& v) { return List{k, v}; }); },
      [](X x) { return for_map(List{1}, [&](const Expr&) { return entry(x, x); }, grouped); },
      [](X x) { return to_expr({{to_expr(x), x}}); },
      [](X x) { return to_expr(Object{{tmpl("k{}", x), 1}}); },
      [](X x) { return in_place_of_x("var.x[1]", x); },
      [](X x) { return in_place_of_x("2 * var.x", x); },
  };
}

Value reloaded(X x, Syntax syntax) {
  const Document document = Document().add(Locals({{"x", x}}));
  LoadOptions options;
  options.syntax = syntax;
  const Loaded loaded =
      load(syntax == Syntax::json ? to_json(document) : to_hcl(document), options);
  return loaded->local("x").as_expr();
}

Value commented(X x) { return comment_next_to("a comment", x); }

/// An index and a part of a template reject a comment.
bool takes_comment(Operation f) {
  try {
    f(commented(local("n")));
    return true;
  } catch (const Error&) {
    return false;
  }
}

/// Ways for an operand to reach an operation.
std::vector<Detour> detours() {
  return {
      [](X x) { return x; },
      [](X x) { return reloaded(x, Syntax::json); },
      [](X x) { return reloaded(x, Syntax::native); },
      [](X x) -> Value {
        return rename(to_expr(x), {AddressKind::local, "", "hosts"},
                      {AddressKind::local, "", "copy"});
      },
      commented,
  };
}

std::vector<Value> operands(Random& random) {
  std::vector<Value> all{nullptr,
                         true,
                         1,
                         -3,
                         100000.0,
                         0.0005,
                         -0.0,
                         1e-7F,
                         1e22,
                         "id",
                         "{$",
                         "",
                         List{1, "a"},
                         Object{{"id", 1e5}},
                         raw("${local.n ~}"),
                         raw("%{~ if true }a%{ endif ~} "),
                         "(local.hosts[*].ips)"_tf,
                         tmpl("{}", local("hosts").splat("ips"))};
  for (const char* digits : {"1e3", "1.50", "-0E2", "12E-1", "1e-600"})
    all.emplace_back(number(digits));
  all.emplace_back(number("0." + std::string(170, '7')));
  for (const char* source :
       {"local.n - 1", "-local.n", "true || local.no", "local.no ? 0 : 1", "1e0", "local.hosts.0",
        "local.hosts.*.ips", "local.hosts.*.ips.0", "local.hosts.*.ips[0]", "(local.hosts[*])",
        "(local.hosts.*.net)", "\"${local.hosts[*].ips}\"", "[local.hosts][0].*.ips",
        "[for v in local.hosts : v.ips]", "<<E\n a\nE\n"})
    all.emplace_back(expr(source));
  all.emplace_back(template_expr(" ${~ local.n}"));
  for (int i = 0; i < 3; ++i) {
    all.emplace_back(random.between(-999, 999) * std::pow(10.0, random.between(-30, 30)));
    all.emplace_back(tfpp_test::hostile_text(random, 3));
  }
  return all;
}

/// Returns an expression for the result as JSON, or for "error" if tfpp or Terraform rejects it.
Expr outcome(Operation f, X x) {
  try {
    return fn::try_(fn::jsonencode(f(x)), "error");
  } catch (const Error&) {
    return to_expr("error");
  }
}

BOOST_AUTO_TEST_SUITE(laws_composition)

BOOST_AUTO_TEST_CASE(an_operand_acts_like_a_local_that_holds_it,
                     *tfpp_test::needs_terraform() * tfpp_test::random_test()) {
  Random random(3);
  const std::vector<Operation> all = operations();
  const std::vector<Detour> ways = detours();
  BOOST_TEST(2 * std::ranges::count_if(all, takes_comment) > std::ssize(all));
  Locals locals(
      {{"n", 7},
       {"no", false},
       {"copy", local("hosts")},
       {"hosts",
        expr(R"([for h in ["a", "b"] : { id = h, net = { id = h }, ips = [[h], [2]] }])")}});
  std::vector<std::string> sources;
  List<> pairs;
  const auto compare = [&](const Expr& direct, const Expr& indirect) {
    sources.push_back(to_native(direct));
    pairs.add(List{direct, indirect});
  };
  for (X x : operands(random)) {
    const std::string name = "x" + std::to_string(sources.size());
    locals.set(name, x);
    for (const Operation f : all) {
      const Expr expected = outcome(f, local(name));
      for (const Detour way : ways) {
        // Native syntax is written without outer parentheses, so an attribute continues its splat.
        if (f == attribute && way == ways[2]) continue;
        if (way == commented && !takes_comment(f)) continue;
        const Expr direct = outcome(f, way(x));
        if (way == ways[0] || to_native(direct) != sources.back()) compare(direct, expected);
      }
      // The result is the next operand. A list in place of a local keeps its errors inside `try`.
      const Operation g = random.pick(all);
      const Expr result = f(local(name));
      compare(outcome(g, result), outcome(g, to_expr(List{result})[0]));
    }
  }
  const Document document = Document().add(locals).add(Output("pairs").value(as_is(pairs)));
  const auto results = tfpp_test::TerraformJudge::outputs({{"main.tf.json", to_json(document)}})
                           .at("pairs")
                           .as_array();
  BOOST_REQUIRE(results.size() == sources.size());
  std::size_t valid = 0;
  for (std::size_t i = 0; i < results.size(); ++i) {
    const auto& direct = results[i].at(0).as_string();
    const auto& indirect = results[i].at(1).as_string();
    if (direct != indirect)
      BOOST_ERROR(sources[i] << " is " << direct.c_str() << ", not " << indirect.c_str());
    if (indirect != "error") ++valid;
  }
  BOOST_TEST(valid > results.size() / 3);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace laws_composition_tests
