// SPDX-License-Identifier: BSL-1.0
// What a program keeps of a temporary. with_clang.sh compiles this file; it is never run.
#include <tfpp/diff.hpp>
#include <tfpp/evaluate.hpp>
#include <tfpp/plan.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/schema_diff.hpp>
#include <tfpp/terraform.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/verify.hpp>

#include <string>
#include <string_view>

using namespace tfpp;

template <class T>
T make();

void setter_chains_are_safe(const Resource& x, const Schemas& other) {
  const Document& document = Document().add(x);
  const auto& mocks = Mocks().resource("a", {{"id", 1}});
  const auto& chain = Mocks().data("a", {}).module("b", {});
  const auto& added = Schemas().add(other);
  const auto& dated = Schemas().set_version("a/b", "1.0.0");
}

// NOLINTBEGIN(clang-diagnostic-dangling)
void parts_of_results_dangle(const Document& doc) {
  const auto* change = plan_offline(doc).find("a.b");           // expected-warning {{temporary}}
  const auto& first = check(doc)[0];                            // expected-warning {{temporary}}
  const auto start = check(doc).begin();                        // expected-warning {{temporary}}
  const auto& notes = check(doc).notes();                       // expected-warning {{temporary}}
  const auto& changed = diff(doc, doc)[0];                      // expected-warning {{temporary}}
  const auto& retyped = make<SchemaDifference>()[0];            // expected-warning {{temporary}}
  const auto& providers = load_schemas("a.json")->providers();  // expected-warning {{temporary}}
  const auto& path = TemporaryDirectory().path();               // expected-warning {{temporary}}
  const auto* object = make<State>().find("a.b");               // expected-warning {{temporary}}
  const auto* provider = make<Schemas>().find_provider("a/b");  // expected-warning {{temporary}}
  const auto& number = make<ProviderSchema>().version();        // expected-warning {{temporary}}
  const auto& type = make<EvaluatedValue>().type();             // expected-warning {{temporary}}
  const auto& message = make<testing::Verdict>().message();     // expected-warning {{temporary}}
  const auto& program = make<WorkingDirectory>().program();     // expected-warning {{temporary}}
  const auto& printed = make<TerraformError>().err();           // expected-warning {{temporary}}
}
// NOLINTEND(clang-diagnostic-dangling)

void copies_are_safe(const Document& doc) {
  const Mocks mocks = Mocks().resource("a", {{"id", 1}});
  const Plan& plan = plan_offline(doc, {.mocks = Mocks().data("a", {})});
  const auto* change = plan.find("a.b");
  const ResourceChange copy = *plan_offline(doc).find("a.b");
  const bool is_planned = plan_offline(doc).find("a.b") != nullptr;
  const Diagnostic first = *check(doc).begin();
  [[maybe_unused]] const std::string summary = check(doc)[0].summary;
  const Diagnostics& problems = verify(doc).diagnostics();
  const Schemas& schemas = *load_schemas("a.json");
  for (const Diagnostic& each : check(doc)) static_cast<void>(each);
}

void handles_and_shared_data_are_safe(const Schemas& schemas, const EvaluatedValue& value) {
  const std::string_view name = schemas.resource("a")["b"].name();
  const SchemaItem item = Schemas(schemas).resource("a");
  const std::string& text = value.as_string();
}
