// SPDX-License-Identifier: BSL-1.0
// Compares `check` with a Terraform that replays recorded provider schemas. The first error of each
// configuration must have the same summary and line. TFPP_SHOW_AGREEMENT=1 uses every schema
// document and every collected file, and prints the agreement by kind of mistake.
#include "support/check_folder.hpp"
#include "support/collected_files.hpp"
#include "support/planned_values.hpp"
#include "support/random_resource.hpp"
#include "support/shapes.hpp"
#include <tfpp/diff.hpp>
#include <tfpp/impl/load/schema/provider_source.hpp>
#include <tfpp/rewrite.hpp>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace conformance_schemas_tests {

namespace json = boost::json;
using namespace tfpp_test;
using tfpp::SchemaKind;

constexpr tfpp::Target terraform_1_11 = tfpp::target(tfpp::terraform, "1.11");

/// Terraform finds these errors only in a plan. The last test compares them with one.
const std::vector<std::string> plan_rules = {"planned-value"};

bool is_exhaustive() { return std::getenv("TFPP_SHOW_AGREEMENT") != nullptr; }

/// Errors as `LINE Summary`, by file name and then by offset.
using Errors = std::map<std::string, std::set<std::pair<std::size_t, std::string>>>;

Errors errors_of(const Verdict& verdict) {
  Errors out;
  for (const Complaint& one : verdict.diagnostics) {
    if (one.severity != "error") continue;
    out[one.filename].emplace(one.offset, std::to_string(one.line) + ' ' + one.summary +
                                              (one.line == 0 ? one.detail : ""));
  }
  return out;
}

Errors errors_of(const Files& files, const tfpp::Schemas& schemas,
                 const std::vector<std::string>& disabled = {}) {
  Errors out;
  for (const tfpp::Diagnostic& one : check_folder_fully(
           files, {.target = terraform_1_11, .schemas = &schemas, .disabled = disabled})) {
    if (one.severity != tfpp::Severity::error) continue;
    auto& errors = out[std::filesystem::path(one.range.file).filename().string()];
    errors.emplace(errors.size(), std::to_string(one.range.start.line) + ' ' + one.summary);
  }
  return out;
}

std::string first_in(const Errors& errors, const std::string& file) {
  return errors.contains(file) ? errors.at(file).begin()->second : "";
}

std::vector<std::string> recorded_documents() {
  std::set<std::string> paths;
  for (const auto& entry : std::filesystem::directory_iterator(std::getenv("TFPP_SCHEMAS")))
    if (entry.path().extension() == ".json") paths.insert(entry.path().string());
  return {paths.begin(), paths.end()};
}

json::object parse_document(const std::string& path) {
  json::parse_options options;
  options.max_depth = 500;
  return json::parse(read_file(path), {}, options).as_object();
}

/// Terraform rejects a provider with an attribute that is both required and computed.
void repair(json::value& schema) {
  json::object* object = schema.if_object();
  if (object == nullptr) return;
  if (object->contains("required") && object->at("required") == true) object->erase("computed");
  for (json::key_value_pair& member : *object) repair(member.value());
}

/// A few schemas of a document's first provider, renamed to hashicorp/p. Terraform loads such an
/// excerpt much faster.
struct Excerpt {
  tfpp::Schemas whole;
  std::vector<SchemaSubject> subjects{};
  json::object provider{
      {"resource_schemas", json::object{{"p_stub", json::object{{"block", json::object()}}}}}};

  Excerpt(const std::string& path, Random& random) : whole(*tfpp::load_schemas(path)) {
    json::object original = parse_document(path);
    std::string source =
        whole.providers().empty() ? "" : std::string(whole.providers()[0].source());
    if (original.contains("provider_schemas")) {
      const json::key_value_pair first = *original["provider_schemas"].as_object().begin();
      source = first.key();
      original = first.value().as_object();
    }
    const tfpp::ProviderSchema* schema = whole.find_provider(source);
    subjects.push_back(
        {std::nullopt, schema == nullptr ? tfpp::SchemaItem() : schema->configuration()});
    provider["provider"] = original["provider"];
    if (schema == nullptr) return;
    for (const auto& [kind, most] : {std::pair{SchemaKind::resource, 30U},
                                     {SchemaKind::data_source, 6U},
                                     {SchemaKind::ephemeral, 2U},
                                     {SchemaKind::function, 3U}}) {
      const std::string_view section = tfpp::detail::row_of(kind).property;
      provider.emplace(section, json::object());
      for (const tfpp::SchemaItem item : schema->all(kind)) {
        if (random.between<std::size_t>(1, schema->all(kind).size()) > most) continue;
        subjects.push_back({kind, item});
        provider[section].as_object()[item.name()] = original[section].at(item.name());
        repair(provider[section].at(item.name()));
      }
    }
  }

  [[nodiscard]] std::string text() const {
    return R"({"provider_schemas":{"registry.terraform.io/hashicorp/p":)" +
           json::serialize(provider) + "}}";
  }
};

struct Agreement {
  int total = 0;
  int rejected = 0;
  int same_verdict = 0;
  int same_error = 0;
};
using Table = std::map<Mistake, Agreement>;

/// Generates independent files for one module, so that a single run of Terraform judges them all.
std::map<std::string, Mistake> generate(const Excerpt& excerpt, Random& random, Files& files) {
  std::map<std::string, Mistake> out;
  constexpr std::size_t valid = 40;
  const std::size_t mutants =
      std::min<std::size_t>(30 * excerpt.subjects.size(), is_exhaustive() ? 320 : 150);
  for (std::size_t i = 0; i < 10'000 && out.size() < valid + mutants; ++i) {
    const auto mistake = static_cast<Mistake>(
        i < valid ? 0 : random.between<std::size_t>(1, std::size(mistake_names) - 1));
    const SchemaSubject& subject = random.pick(excerpt.subjects);
    // Terraform starts a process for each provider configuration.
    if (!subject.kind && std::ranges::count_if(out, [](const auto& entry) {
                           return entry.first[0] == 'p';
                         }) > (i < valid ? 0 : 2))
      continue;
    const std::string name = (subject.kind ? "r" : "p") + std::to_string(i);
    if (const std::optional<JsonTree> file = RandomResource::file(random, subject, mistake, name)) {
      files[name + ".tf.json"] = print(*file).text;
      out[name + ".tf.json"] = mistake;
    }
  }
  return out;
}

void compare_on(const std::string& document, Random& random, Table& table) {
  const Excerpt excerpt(document, random);
  const ScratchDirectory directory;
  directory.write({{"p.json", excerpt.text()}});
  const tfpp::Schemas schemas = *tfpp::parse_schemas(excerpt.text());
  Files files = {{"main.tf.json", random_resource_prelude}};
  const std::map<std::string, Mistake> mistakes = generate(excerpt, random, files);
  const Errors theirs =
      errors_of(ReplayJudge((directory.path() / "p.json").string()).validate(files));
  const Errors ours = errors_of(files, schemas);
  const Errors validated = errors_of(files, schemas, plan_rules);
  BOOST_TEST(first_in(theirs, "") == "", document << ": " << first_in(theirs, ""));
  if (theirs.contains("")) return;
  for (const auto& [file, mistake] : mistakes) {
    const std::string own = first_in(ours, file);
    const std::string expected = first_in(theirs, file);
    Agreement& row = table[mistake];
    ++row.total;
    row.rejected += expected.empty() ? 0 : 1;
    row.same_verdict += own.empty() == expected.empty() ? 1 : 0;
    row.same_error += own == expected ? 1 : 0;
    // Terraform leaves this rule to the provider, and a recorded provider validates nothing.
    if (mistake == Mistake::read_only && own.ends_with("unconfigurable attribute")) continue;
    if (expected.empty() && !validated.contains(file) && mistake == Mistake::wrong_step) continue;
    // If a block type is spread over several properties, Terraform points at the end of the
    // resource.
    if (own.ends_with("ephemeral value") && expected.ends_with("ephemeral value")) continue;
    BOOST_TEST((own == expected && (mistake != Mistake::none || own.empty())),
               mistake_names[static_cast<int>(mistake)] << ": tfpp: " << own << ", Terraform: "
                                                        << expected << ", in " << document << '\n'
                                                        << files[file]);
  }
}

void print_table(const Table& table) {
  std::cout << "check agrees with Terraform on configurations made from schemas:\n"
            << "| mistake | configurations | Terraform rejects | same verdict | same summary and "
               "line |\n";
  for (const auto& [mistake, row] : table) {
    std::cout << "| " << mistake_names[static_cast<int>(mistake)] << " | " << row.total << " | "
              << row.rejected << " | " << row.same_verdict << " | " << row.same_error << " |\n";
  }
}

/// Returns the fullest recording of each provider, by source address.
json::object read_fullest_providers() {
  json::object out;
  const auto size = [](const json::value& provider) {
    const json::value* types =
        provider.is_object() ? provider.get_object().if_contains("resource_schemas") : nullptr;
    return types != nullptr && types->is_object() ? types->get_object().size() : 0;
  };
  for (const std::string& path : recorded_documents()) {
    json::object document = parse_document(path);
    if (!document.contains("provider_schemas")) continue;
    for (json::key_value_pair& provider : document["provider_schemas"].as_object()) {
      const auto source = tfpp::detail::ProviderSource::parse(provider.key());
      if (!source.host.empty()) continue;
      json::value& known = out["registry.terraform.io/" + source.short_text()];
      if (known.is_null() || size(provider.value()) > size(known))
        known = std::move(provider.value());
    }
  }
  return out;
}

const json::object& fullest_providers() {
  static const json::object providers = read_fullest_providers();
  return providers;
}

/// Returns a document with only the providers and types whose names occur in `text`.
std::string excerpt_for(std::string_view text, const json::object& providers) {
  json::object out;
  for (const auto& [source, provider] : providers) {
    if (text.find(source.substr(source.rfind('/') + 1)) == std::string_view::npos) continue;
    json::object& own = out[source].emplace_object();
    for (const auto& [section, types] : provider.as_object()) {
      if (!types.is_object()) continue;
      json::object& kept = own[section].emplace_object();
      for (const auto& [name, schema] : types.get_object())
        if (section == "provider" || text.find(name) != std::string_view::npos) kept[name] = schema;
    }
  }
  return R"({"provider_schemas":)" + json::serialize(out) + '}';
}

/// Returns Terraform's verdict on a collected file, or nothing if a provider or module is missing.
std::optional<Verdict> verdict_on(const Files& files, const std::string& schemas) {
  const ScratchDirectory directory;
  directory.write({{"schemas.json", schemas}});
  Verdict verdict = ReplayJudge((directory.path() / "schemas.json").string()).validate(files);
  for (const Complaint& one : verdict.diagnostics)
    if (one.summary == "Missing required provider" || one.summary == "Module not installed")
      return std::nullopt;
  return verdict;
}

/// Counts the properties that could be blocks and whose schema does not settle that.
int count_unsettled(const tfpp::BlockView& block, int& total) {
  int count = 0;
  for (const auto& [name, value] : block.arguments()) {
    if (block.row().content != tfpp::grammar::Content::provider_schema || !value.is_object())
      continue;
    if (tfpp::grammar::find_argument(block.row(), name) != nullptr) continue;
    ++total;
    count += tfpp::detail::place_of(value).is_data ? 0 : 1;
  }
  for (const tfpp::BlockView& nested : block.blocks()) {
    total += &nested.row() == &tfpp::grammar::provider_nested_block ? 1 : 0;
    count += count_unsettled(nested, total);
  }
  return count;
}

BOOST_AUTO_TEST_SUITE(conformance_schemas, *needs_recorded_schemas())

BOOST_AUTO_TEST_CASE(check_agrees_on_random_resources_with_and_without_a_mistake, *random_test()) {
  Random random(97);
  std::vector<std::string> documents = recorded_documents();
  if (!is_exhaustive()) documents = {random.pick(documents), random.pick(documents)};
  documents.emplace_back(shapes_path);
  Table table;
  for (const std::string& document : documents) compare_on(document, random, table);
  BOOST_TEST(table.size() > 12U);
  if (is_exhaustive()) print_table(table);
}

BOOST_AUTO_TEST_CASE(check_finds_what_terraform_finds_in_collected_files,
                     *needs_collected_configurations()) {
  const json::object& providers = fullest_providers();
  int judged = 0;
  int rejected = 0;
  for (const CollectedFile& file : collected_files()) {
    if (!file.loads() || !file.name.ends_with(".tf.json") || !file.validate.starts_with("n/a"))
      continue;
    const Files files = {{"main.tf.json", file.text()}};
    const std::string schemas = excerpt_for(files.begin()->second, providers);
    const std::optional<Verdict> verdict = verdict_on(files, schemas);
    if (!verdict) continue;
    Errors ours = errors_of(files, *tfpp::parse_schemas(schemas), plan_rules);
    BOOST_TEST(ours.empty() == verdict->valid,
               file.name << ": " << first_in(ours, "main.tf.json") << *verdict);
    for (Errors theirs = errors_of(*verdict); const auto& error : theirs["main.tf.json"]) {
      // A backend reports this.
      if (error.second.ends_with("Missing region value")) continue;
      // Terraform reports an unknown type again at every reference.
      const auto is_same = [&](const auto& own) {
        constexpr std::string_view unknown = "Invalid resource type";
        return own.second == error.second ||
               (own.second.ends_with(unknown) && error.second.ends_with(unknown));
      };
      BOOST_TEST(std::ranges::any_of(ours["main.tf.json"], is_same),
                 file.name << ": missed " << error.second);
    }
    rejected += verdict->valid ? 0 : 1;
    if (++judged == 5 && !is_exhaustive()) return;
  }
  std::cout << "check was compared with Terraform on " << judged
            << " collected files with schemas, of which Terraform rejects " << rejected << '\n';
}

/// Drops the files that Terraform cannot plan. Returns false if that does not help.
bool compare_plans(Files& files, const std::string& schemas_text, KnownValues& known) {
  const ScratchDirectory directory;
  directory.write({{"schemas.json", schemas_text}});
  const ReplayJudge judge((directory.path() / "schemas.json").string());
  ReplayJudge::Plan real = judge.plan(files);
  for (; !real.verdict.valid; real = judge.plan(files)) {
    const Errors errors = errors_of(real.verdict);
    if (std::erase_if(files, [&](const auto& file) { return errors.contains(file.first); }) == 0 ||
        files.empty())
      return false;
  }
  directory.write(files);
  const tfpp::Schemas schemas = *tfpp::parse_schemas(schemas_text);
  known.compare(tfpp::plan_offline(tfpp::load_directory(directory.path()),
                                   {.schemas = &schemas, .target = terraform_1_11}),
                tfpp::parse_plan(json::serialize(real.planned)));
  return true;
}

/// Replaces `var.any` with known instances, and elsewhere with an unknown value.
std::string plannable(std::string text) {
  for (std::size_t at = 0; (at = text.find("var.any", at)) != std::string::npos;) {
    const std::string_view before = std::string_view(text).substr(0, text.rfind(':', at));
    text.replace(at, 7,
                 before.ends_with("\"count\"")      ? "2"
                 : before.ends_with("\"for_each\"") ? "{ a = 1 }"
                                                    : "terraform_data.unknown.output");
  }
  return text;
}

BOOST_AUTO_TEST_CASE(offline_plans_of_random_resources_agree, *random_test()) {
  Random random(98);
  KnownValues known;
  std::size_t planned = 0;
  for (std::size_t round = 0; round < 3 * test_rounds(); ++round) {
    Excerpt excerpt(round % 3 == 0 ? shapes_path : random.pick(recorded_documents()), random);
    excerpt.provider["provider"] = {{"block", json::object()}};
    Files files = {
        {"main.tf.json", random_resource_prelude},
        {"unknown.tf", R"(resource "terraform_data" "unknown" { input = 1 })"},
        {"terraform.tfvars.json", R"({"any": null, "text": "1", "list": [true], "secret": "s"})"}};
    for (int i = 0; i < 200 && files.size() < 13; ++i) {
      const SchemaSubject& subject = random.pick(excerpt.subjects);
      const std::string name = "r" + std::to_string(i);
      if (subject.kind != SchemaKind::resource) continue;
      if (const auto file = RandomResource::file(random, subject, Mistake::none, name))
        files[name + ".tf.json"] = plannable(print(*file).text);
    }
    planned += compare_plans(files, excerpt.text(), known) ? files.size() - 3 : 0;
  }
  BOOST_TEST(planned > 0U);
  std::cout << "plan_offline agrees on " << known.count << " values of " << planned
            << " random resources\n";
}

BOOST_AUTO_TEST_CASE(offline_plans_of_collected_files_agree, *needs_collected_configurations()) {
  const json::object& providers = fullest_providers();
  KnownValues known;
  int planned = 0;
  for (const CollectedFile& file : collected_files()) {
    if (!file.loads() || !file.name.ends_with(".tf.json")) continue;
    // Most files have few values or cannot be planned, so the sample takes promising ones.
    const bool is_promising =
        file.text().find("\"aws_") != std::string::npos && file.text().size() < 3000;
    if (!is_promising && !is_exhaustive()) continue;
    BOOST_TEST_INFO_SCOPE(file.name);
    Files files = {{"main.tf.json", file.text()}};
    planned += compare_plans(files, excerpt_for(file.text(), providers), known) ? 1 : 0;
    if (known.count > 10 && !is_exhaustive()) break;
  }
  BOOST_TEST(known.count > 10U);
  std::cout << "plan_offline agrees on " << known.count << " values of " << planned
            << " collected files\n";
}

BOOST_AUTO_TEST_CASE(schemas_settle_collected_files_without_changing_them,
                     *needs_collected_configurations()) {
  const tfpp::LoadedSchemas schemas = tfpp::load_schemas(std::getenv("TFPP_SCHEMAS"));
  BOOST_TEST_REQUIRE(schemas.diagnostics().empty(), schemas);
  int total = 0;
  int unsettled = 0;
  for (const CollectedFile& file : collected_files()) {
    const std::string text = file.text();
    const tfpp::Loaded settled = tfpp::load(text, {.schemas = &*schemas});
    const tfpp::Loaded plain = tfpp::load(text);
    if (!settled || !plain) continue;
    BOOST_TEST((to_json(*settled, {.layout = tfpp::Layout::as_loaded}) == text), file.name);
    const tfpp::Difference difference = diff(*plain, *settled, {.schemas = &*schemas});
    BOOST_TEST(difference.empty(), file.name << difference);
    const int before = unsettled;
    for (const tfpp::BlockView& block : settled->blocks())
      if (tfpp::detail::schemas_of(tfpp::detail::DocumentAccess::source(*settled))->of(block))
        unsettled += count_unsettled(block, total);
    // Only a property that violates its schema may remain.
    if (unsettled == before) continue;
    const tfpp::Diagnostics found = tfpp::check(settled);
    BOOST_TEST(std::ranges::any_of(found,
                                   [](const tfpp::Diagnostic& one) {
                                     return one.violates(tfpp::rules::unsupported_argument,
                                                         tfpp::rules::argument_type);
                                   }),
               file.name);
  }
  if (is_exhaustive())
    std::cout << total - unsettled << " of " << total
              << " objects in bodies with a schema are settled; the rest violate it\n";
}

BOOST_AUTO_TEST_CASE(check_agrees_with_a_plan_on_the_types_and_marks_of_references) {
  Files files = {
      {"main.tf.json", R"({"provider": {"shapes": {"region": "r"}}, "resource": {"shapes_server": {
      "one": {"name": "n", "boot": {"key": "k"}, "disk": {"size": 1}},
      "counted": {"name": "n", "count": 2}, "keyed": {"name": "n", "for_each": {"k": 1}}}},
      "locals": {"one": "${shapes_server.one}"}})"}};
  const auto add = [&](const std::string& before, const std::string& after) {
    const std::string name = 'n' + std::to_string(files.size());
    files[name + ".tf.json"] = before + name + after;
  };
  for (const std::string value : {"local.one",
                                  "local.one.id",
                                  "local.one.no",
                                  "upper(local.one.name)",
                                  "[local.one.password]",
                                  "shapes_server.one.boot[0].key",
                                  "shapes_server.one.disk[*].no",
                                  "shapes_server.one.disk[*].size",
                                  "shapes_server.counted[*].no",
                                  "shapes_server.counted[*].password",
                                  "length(shapes_server.counted)",
                                  "length(shapes_server.counted[*].password)",
                                  "keys(shapes_server.keyed)",
                                  "values(shapes_server.keyed)[*].id",
                                  "element(shapes_server.counted, 0).id",

                                  "try(local.one, null).id",
                                  "tolist(shapes_server.counted)[0].id",
                                  "merge(shapes_server.keyed).k.id",
                                  "flatten([shapes_server.counted])[0].id",
                                  "concat(shapes_server.counted, [local.one])[0].id",

                                  "tomap(shapes_server.keyed).k.id",
                                  "(true ? local.one : null).id",
                                  "[for s in shapes_server.keyed : s.no]",
                                  "[for s in shapes_server.keyed : s.id]",
                                  "local.one != null",
                                  "local.one.disk.size",
                                  R"(shapes_server.one.disk[\"k\"])"})
    add(R"({"output": {")", R"(": {"value": "${)" + value + R"(}"}}})");
  for (const std::string body :
       {R"("zones": "${local.one.id}")", R"("groups": "${shapes_server.counted[*].id}")",
        R"("size": "${local.one}")",
        R"("for_each": "${shapes_server.keyed}", "size": "${each.value.no}")",
        R"("for_each": "${shapes_server.keyed}", "size": "${each.value.size}")",
        R"("count": 2, "size": "${shapes_server.counted[count.index].no}")",
        R"("for_each": "${toset([shapes_server.one.boot[0].key])}")"})
    add(R"({"resource": {"shapes_server": {")", R"(": {"name": "n", )" + body + "}}}}");
  const Errors theirs = errors_of(ReplayJudge(shapes_path).plan(files).verdict);
  const Errors ours = errors_of(files, shapes());
  BOOST_TEST(theirs.size() > 10U);
  for (const auto& [file, text] : files)
    BOOST_TEST(
        first_in(ours, file) == first_in(theirs, file),
        text << ": tfpp: " << first_in(ours, file) << ", Terraform: " << first_in(theirs, file));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace conformance_schemas_tests
