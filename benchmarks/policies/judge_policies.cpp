// SPDX-License-Identifier: BSL-1.0
// judge_policies SCHEMAS [--account=ID] [--workspace=NAME] [--var-file=PATH] ROOT...: plans each
// root as examples/guards does, with the options before it, and runs its guards. Each line has a
// result, the root, and a guard or an address, with tabs between them. An IAM policy gets the
// result of the wildcard guard, and any other object gets `planned`.
#include "../../examples/guards/guards.hpp"
#include <tfpp/check.hpp>
#include <tfpp/load.hpp>
#include <tfpp/schema.hpp>

#include <exception>
#include <iostream>
#include <string>
#include <string_view>
#include <utility>

namespace {

using namespace guards;

constexpr std::pair<std::string_view, Verdict (*)(const Stack&)> all_guards[] = {
    {"no_wildcard_actions", no_wildcard_actions},
    {"no_role_trusts_everyone", no_role_trusts_everyone},
    {"ssh_is_closed", ssh_is_closed},
    {"databases_are_encrypted", databases_are_encrypted},
    {"databases_are_protected", databases_are_protected},
    {"databases_are_private", databases_are_private},
    {"buckets_are_private", buckets_are_private},
    {"everything_has_an_owner", everything_has_an_owner},
    {"instances_require_tokens", instances_require_tokens},
    {"images_are_our_own", images_are_our_own}};

void print(const Verdict& verdict, std::string_view root, std::string_view subject) {
  const char* const otherwise = verdict.undecided() ? "cannot tell" : "fails";
  std::cout << (verdict.passed() ? "passes" : otherwise) << '\t' << root << '\t' << subject << '\n';
  if (!verdict.passed()) std::cerr << "== " << root << ": " << subject << '\n' << verdict << '\n';
}

void judge(const std::string& root, const Schemas& schemas, const Deployment& deployment) {
  const LoadedDirectory loaded = load_directory(root);
  if (!loaded) {
    std::cout << "invalid\t" << root << "\t\n";
    std::cerr << "== " << root << ": invalid\n" << loaded.diagnostics();
    return;
  }
  const Stack stack = planned(loaded, schemas, deployment);
  if (!stack.plan) {
    CheckOptions options{.schemas = &schemas};
    options.disabled = {"planned-value"};
    std::cout << (check(loaded, options).has_errors() ? "invalid\t" : "no plan\t") << root
              << "\t\n";
    std::cerr << "== " << root << ": no plan\n" << stack.plan.diagnostics;
    return;
  }
  for (const auto& [name, guard] : all_guards) print(guard(stack), root, name);
  for (const auto* objects : {&stack.plan.changes, &stack.plan.reads}) {
    for (const ResourceChange& one : *objects) {
      if (!one.is_data && one.type.starts_with("aws_iam_") &&
          schemas.find(SchemaKind::resource, one.type)["policy"]) {
        print(none(stack.plan, creates(one.address), with("policy", too_wide())), root,
              one.address);
      } else {
        std::cout << "planned\t" << root << '\t' << one.address << '\n';
      }
    }
  }
}

}  // namespace

int main(int argc, char** argv) try {
  if (argc < 3) throw Error("usage: judge_policies SCHEMAS [OPTION]... ROOT...");
  const auto schemas = load_schemas(argv[1]);
  if (!schemas) throw Error(schemas.diagnostics().text());
  Deployment next;
  for (int i = 2; i < argc; ++i) {
    const std::string word = argv[i];
    const std::string value = word.substr(word.find('=') + 1);
    if (word.starts_with("--account=")) {
      next.account = value;
    } else if (word.starts_with("--workspace=")) {
      next.workspace = value;
    } else if (word.starts_with("--var-file=")) {
      next.variable_files.push_back(value);
    } else {
      judge(word, *schemas, std::exchange(next, {}));
    }
  }
} catch (const std::exception& error) {
  std::cerr << error.what() << '\n';
  return 1;
}
