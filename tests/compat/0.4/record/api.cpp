// SPDX-License-Identifier: BSL-1.0
// The public interface of one release, written by tools/release_record/record_api.py. Do not edit.
// Each line compiles as long as programs can use one declaration. `a<T>()` is any value of type T.

#include <tfpp/access.hpp>
#include <tfpp/all.hpp>
#include <tfpp/backend_config.hpp>
#include <tfpp/blocks/action.hpp>
#include <tfpp/blocks/block.hpp>
#include <tfpp/blocks/changes.hpp>
#include <tfpp/blocks/check.hpp>
#include <tfpp/blocks/encryption.hpp>
#include <tfpp/blocks/language.hpp>
#include <tfpp/blocks/lifecycle.hpp>
#include <tfpp/blocks/list_resource.hpp>
#include <tfpp/blocks/locals.hpp>
#include <tfpp/blocks/meta_arguments.hpp>
#include <tfpp/blocks/mock_provider.hpp>
#include <tfpp/blocks/module.hpp>
#include <tfpp/blocks/output.hpp>
#include <tfpp/blocks/overrides.hpp>
#include <tfpp/blocks/provider.hpp>
#include <tfpp/blocks/provisioner.hpp>
#include <tfpp/blocks/resource.hpp>
#include <tfpp/blocks/run.hpp>
#include <tfpp/blocks/terraform.hpp>
#include <tfpp/blocks/variable.hpp>
#include <tfpp/body.hpp>
#include <tfpp/built_in.hpp>
#include <tfpp/check.hpp>
#include <tfpp/compare.hpp>
#include <tfpp/convert.hpp>
#include <tfpp/debug.hpp>
#include <tfpp/diagnostic.hpp>
#include <tfpp/diff.hpp>
#include <tfpp/document.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/error.hpp>
#include <tfpp/evaluate.hpp>
#include <tfpp/example_values.hpp>
#include <tfpp/expr.hpp>
#include <tfpp/file_kind.hpp>
#include <tfpp/fwd.hpp>
#include <tfpp/grammar.hpp>
#include <tfpp/identifiers.hpp>
#include <tfpp/implied_providers.hpp>
#include <tfpp/json.hpp>
#include <tfpp/load.hpp>
#include <tfpp/load_directory.hpp>
#include <tfpp/merge.hpp>
#include <tfpp/minimum_version.hpp>
#include <tfpp/name.hpp>
#include <tfpp/ostream.hpp>
#include <tfpp/plan.hpp>
#include <tfpp/project.hpp>
#include <tfpp/query_file.hpp>
#include <tfpp/refactor.hpp>
#include <tfpp/required_providers.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/rules.hpp>
#include <tfpp/save.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/schema_diff.hpp>
#include <tfpp/scope.hpp>
#include <tfpp/source_map.hpp>
#include <tfpp/stream_writer.hpp>
#include <tfpp/structs.hpp>
#include <tfpp/temporary_directory.hpp>
#include <tfpp/terraform.hpp>
#include <tfpp/test_file.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/type.hpp>
#include <tfpp/typed.hpp>
#include <tfpp/value.hpp>
#include <tfpp/variable_values.hpp>
#include <tfpp/verify.hpp>
#include <tfpp/version.hpp>
#include <tfpp/write.hpp>
#include <tfpp/write_hcl.hpp>
#include <tfpp/write_options.hpp>
#include <boost/json/value.hpp>
#include <concepts>
#include <filesystem>
#include <functional>
#include <map>
#include <ostream>
#include <type_traits>

#ifndef TFPP_HAS_STRUCTS
#error TFPP_HAS_STRUCTS is gone
#endif
#ifndef TFPP_VERSION_MAJOR
#error TFPP_VERSION_MAJOR is gone
#endif
#ifndef TFPP_VERSION_MINOR
#error TFPP_VERSION_MINOR is gone
#endif
#ifndef TFPP_VERSION_PATCH
#error TFPP_VERSION_PATCH is gone
#endif

#if !__has_include(<tfpp/src.hpp>)
#error tfpp/src.hpp is gone
#endif

template <class T> T&& a();
template <class T> void pass(const T&);
template <class Recorded, class Actual>
concept gives = (std::is_same_v<std::remove_cvref_t<Recorded>, std::remove_cvref_t<Actual>> ||
                 std::derived_from<std::remove_cvref_t<Actual>, std::remove_cvref_t<Recorded>>) &&
                (!std::is_reference_v<Recorded> || std::is_convertible_v<Actual, Recorded>);
#define JOIN(x, y) x##y
#define AT_LINE(line) JOIN(line_, line)
#define NAME(name) namespace AT_LINE(__LINE__) { using name; }
#define MEMBER(name, ...) struct AT_LINE(__LINE__) : __VA_ARGS__ { using __VA_ARGS__::name; };
#define VALID(...) void AT_LINE(__LINE__)() { (void)(__VA_ARGS__); }
#define GIVES(expression, ...) VALID(expression) static_assert(gives<__VA_ARGS__, decltype(expression)>);

struct Plain { int size; };
enum class Choice { first, second };
struct Visitor { template <class... Arguments> void operator()(const Arguments&...) const {} };

VALID(pass<tfpp::ValueView>(a<const volatile char*>()))
VALID(pass<tfpp::ValueView>(a<const long&>()))
VALID(a<const tfpp::ValueView&>().send(a<tfpp::ValueSink&>()))
VALID(pass<tfpp::LiteralView>(a<const volatile char*>()))
VALID(pass<tfpp::LiteralView>(a<const long&>()))
VALID(a<const tfpp::LiteralView&>().send(a<tfpp::ValueSink&>()))
GIVES((tfpp::enum_name(a<Choice>())), std::string)
GIVES((a<tfpp::CheckOptions&>().fail_on_notes), bool&)
VALID(tfpp::CheckOptions{.target = a<decltype(tfpp::CheckOptions::target)>(), .schemas = a<decltype(tfpp::CheckOptions::schemas)>(), .rules = a<decltype(tfpp::CheckOptions::rules)>(), .directory = a<decltype(tfpp::CheckOptions::directory)>(), .lint = a<decltype(tfpp::CheckOptions::lint)>(), .disabled = a<decltype(tfpp::CheckOptions::disabled)>(), .errors = a<decltype(tfpp::CheckOptions::errors)>(), .fail_on_notes = a<decltype(tfpp::CheckOptions::fail_on_notes)>()})
static_assert(std::is_default_constructible_v<tfpp::Expansion>);
static_assert(std::is_default_constructible_v<tfpp::ExpressionPosition>);
GIVES((a<tfpp::Lifecycle>().create_before_destroy()), tfpp::Lifecycle&)
GIVES((a<tfpp::Lifecycle>().prevent_destroy()), tfpp::Lifecycle&)
static_assert(std::is_default_constructible_v<tfpp::MapEntry>);
VALID(pass<tfpp::Mocks>({}))
VALID(pass<tfpp::Mocks>(a<const tfpp::Mocks&>()))
VALID(pass<tfpp::Mocks>(a<tfpp::Mocks&&>()))
GIVES((a<tfpp::Mocks>() = a<const tfpp::Mocks&>()), tfpp::Mocks&)
GIVES((a<tfpp::Mocks>() = a<tfpp::Mocks&&>()), tfpp::Mocks&)
VALID(pass<tfpp::Name>(a<char(&)[2]>()))
GIVES((a<tfpp::OfflineOptions&>().directory), std::string&)
VALID(tfpp::OfflineOptions{.schemas = a<decltype(tfpp::OfflineOptions::schemas)>(), .variables = a<decltype(tfpp::OfflineOptions::variables)>(), .target = a<decltype(tfpp::OfflineOptions::target)>(), .mocks = a<decltype(tfpp::OfflineOptions::mocks)>(), .workspace = a<decltype(tfpp::OfflineOptions::workspace)>(), .directory = a<decltype(tfpp::OfflineOptions::directory)>()})
GIVES((a<tfpp::Plan&>().mocked_modules), std::vector<std::string>&)
GIVES((a<tfpp::Plan&>().schemas), tfpp::Schemas&)
VALID(tfpp::Plan{.ok = a<decltype(tfpp::Plan::ok)>(), .has_changes = a<decltype(tfpp::Plan::has_changes)>(), .is_complete = a<decltype(tfpp::Plan::is_complete)>(), .changes = a<decltype(tfpp::Plan::changes)>(), .drift = a<decltype(tfpp::Plan::drift)>(), .outputs = a<decltype(tfpp::Plan::outputs)>(), .checks = a<decltype(tfpp::Plan::checks)>(), .prior_state = a<decltype(tfpp::Plan::prior_state)>(), .diagnostics = a<decltype(tfpp::Plan::diagnostics)>(), .json = a<decltype(tfpp::Plan::json)>(), .invocations = a<decltype(tfpp::Plan::invocations)>(), .left_out = a<decltype(tfpp::Plan::left_out)>(), .mocked_modules = a<decltype(tfpp::Plan::mocked_modules)>(), .schemas = a<decltype(tfpp::Plan::schemas)>()})
GIVES((a<tfpp::SaveReport&>().warnings), std::vector<std::string>&)
VALID(tfpp::SaveReport{.written = a<decltype(tfpp::SaveReport::written)>(), .unchanged = a<decltype(tfpp::SaveReport::unchanged)>(), .removed = a<decltype(tfpp::SaveReport::removed)>(), .edited = a<decltype(tfpp::SaveReport::edited)>(), .moves = a<decltype(tfpp::SaveReport::moves)>(), .diff = a<decltype(tfpp::SaveReport::diff)>(), .skipped = a<decltype(tfpp::SaveReport::skipped)>(), .warnings = a<decltype(tfpp::SaveReport::warnings)>()})
GIVES((a<tfpp::SchemaChange&>().needs_setter), bool&)
VALID(tfpp::SchemaChange{.provider = a<decltype(tfpp::SchemaChange::provider)>(), .kind = a<decltype(tfpp::SchemaChange::kind)>(), .name = a<decltype(tfpp::SchemaChange::name)>(), .path = a<decltype(tfpp::SchemaChange::path)>(), .aspect = a<decltype(tfpp::SchemaChange::aspect)>(), .is_breaking = a<decltype(tfpp::SchemaChange::is_breaking)>(), .used_by = a<decltype(tfpp::SchemaChange::used_by)>(), .needs_setter = a<decltype(tfpp::SchemaChange::needs_setter)>()})
GIVES((a<const tfpp::Scope&>().outer(a<const tfpp::ValueView&>())), tfpp::Expr)
GIVES((a<const tfpp::Scope&>().inner(a<const tfpp::ValueView&>())), tfpp::Expr)
GIVES((tfpp::fn::merge(a<const tfpp::ValueView&>(), a<const tfpp::ValueView&>())), tfpp::Expr)
VALID(tfpp::grammar::backend_names)
GIVES((tfpp::grammar::connection_credentials), std::string_view)
VALID(tfpp::grammar::workspace_affixes)
GIVES((tfpp::grammar::namespace_underscores_since), tfpp::grammar::Since)
GIVES((tfpp::grammar::removed_winrm_since), tfpp::grammar::Since)
GIVES((tfpp::grammar::validated_resource_types_since), tfpp::grammar::Since)
GIVES((tfpp::grammar::dropped_output_marks_since), tfpp::grammar::Since)
GIVES((tfpp::grammar::restored_output_marks_since), tfpp::grammar::Since)
static_assert(std::equality_comparable<tfpp::grammar::BlockType>);
GIVES((a<const tfpp::grammar::BlockType&>() == a<const tfpp::grammar::BlockType&>()), bool)
GIVES((a<const tfpp::grammar::BlockType*>() == a<const tfpp::grammar::BlockType&>()), bool)
GIVES((tfpp::testing::creates<tfpp::built_in::Data>()), tfpp::testing::ChangeSelector)
GIVES((tfpp::testing::creates<tfpp::built_in::Data>(a<std::string_view>())), tfpp::testing::ChangeSelector)
GIVES((tfpp::testing::updates<tfpp::built_in::Data>()), tfpp::testing::ChangeSelector)
GIVES((tfpp::testing::updates<tfpp::built_in::Data>(a<std::string_view>())), tfpp::testing::ChangeSelector)
GIVES((tfpp::testing::replaces<tfpp::built_in::Data>()), tfpp::testing::ChangeSelector)
GIVES((tfpp::testing::replaces<tfpp::built_in::Data>(a<std::string_view>())), tfpp::testing::ChangeSelector)
GIVES((tfpp::testing::destroys<tfpp::built_in::Data>()), tfpp::testing::ChangeSelector)
GIVES((tfpp::testing::destroys<tfpp::built_in::Data>(a<std::string_view>())), tfpp::testing::ChangeSelector)
NAME(tfpp::testing::creates)
NAME(tfpp::testing::updates)
NAME(tfpp::testing::replaces)
NAME(tfpp::testing::destroys)
GIVES((tfpp::testing::less_than(a<const int&>())), tfpp::testing::Matcher)
GIVES((tfpp::testing::at_most(a<const int&>())), tfpp::testing::Matcher)
GIVES((tfpp::testing::greater_than(a<const int&>())), tfpp::testing::Matcher)
GIVES((tfpp::testing::at_least(a<const int&>())), tfpp::testing::Matcher)
GIVES((tfpp::testing::resources<tfpp::built_in::Data>()), tfpp::testing::Selector)
GIVES((tfpp::testing::resources<tfpp::built_in::Data>(a<std::string_view>())), tfpp::testing::Selector)
GIVES((tfpp::testing::data_sources<tfpp::built_in::data::RemoteState>()), tfpp::testing::Selector)
GIVES((tfpp::testing::data_sources<tfpp::built_in::data::RemoteState>(a<std::string_view>())), tfpp::testing::Selector)
NAME(tfpp::testing::ephemerals)
NAME(tfpp::testing::has)
NAME(tfpp::testing::has_output)
NAME(tfpp::testing::none)
NAME(tfpp::testing::all)
NAME(tfpp::testing::has_diagnostic)
GIVES((tfpp::testing::is_or_contains(a<const tfpp::testing::Matcher&>())), tfpp::testing::Matcher)
GIVES((tfpp::testing::one_of(a<const tfpp::testing::Matcher&>(), a<const tfpp::testing::Matcher&>())), tfpp::testing::Matcher)
GIVES((tfpp::testing::all_of(a<const tfpp::testing::Matcher&>(), a<const tfpp::testing::Matcher&>())), tfpp::testing::Matcher)
GIVES((tfpp::testing::not_(a<const tfpp::testing::Matcher&>())), tfpp::testing::Matcher)
GIVES((tfpp::testing::substring(a<std::string_view>())), tfpp::testing::Matcher)
GIVES((tfpp::testing::source_text(a<const tfpp::testing::Matcher&>())), tfpp::testing::Matcher)
NAME(tfpp::testing::satisfies)
GIVES((tfpp::testing::has_diagnostic(a<const tfpp::Diagnostics&>(), a<std::string_view>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::has_diagnostic(a<const tfpp::Diagnostics&>(), a<std::string_view>(), a<std::string_view>())), tfpp::testing::Verdict)
GIVES((a<tfpp::testing::AcceptOptions&>().directory), std::string&)
VALID(tfpp::testing::AcceptOptions{.program = a<decltype(tfpp::testing::AcceptOptions::program)>(), .file = a<decltype(tfpp::testing::AcceptOptions::file)>(), .save = a<decltype(tfpp::testing::AcceptOptions::save)>(), .variables = a<decltype(tfpp::testing::AcceptOptions::variables)>(), .run = a<decltype(tfpp::testing::AcceptOptions::run)>(), .directory = a<decltype(tfpp::testing::AcceptOptions::directory)>()})
VALID(pass<tfpp::testing::Matcher>(a<const tfpp::Expr&>()))
VALID(pass<tfpp::testing::Matcher>(a<const tfpp::testing::Matcher&>()))
VALID(pass<tfpp::testing::Matcher>(a<tfpp::testing::Matcher&&>()))
GIVES((a<tfpp::testing::Matcher>() = a<const tfpp::testing::Matcher&>()), tfpp::testing::Matcher&)
GIVES((a<tfpp::testing::Matcher>() = a<tfpp::testing::Matcher&&>()), tfpp::testing::Matcher&)
VALID(a<const tfpp::Argument<tfpp::types::string>&>().send(a<tfpp::ValueSink&>()))
static_assert(tfpp::find_rule("ambiguous-reference") && tfpp::rules::ambiguous_reference.id == "ambiguous-reference");
static_assert(tfpp::find_rule("discarded-elements") && tfpp::rules::discarded_elements.id == "discarded-elements");
static_assert(tfpp::find_rule("evaluation-limit") && tfpp::rules::evaluation_limit.id == "evaluation-limit");
static_assert(tfpp::find_rule("null-root-output") && tfpp::rules::null_root_output.id == "null-root-output");
static_assert(tfpp::find_rule("omitted-credentials") && tfpp::rules::omitted_credentials.id == "omitted-credentials");
static_assert(tfpp::find_rule("repeated-key") && tfpp::rules::repeated_key.id == "repeated-key");
static_assert(tfpp::find_rule("shadowed-iterator") && tfpp::rules::shadowed_iterator.id == "shadowed-iterator");
static_assert(tfpp::find_rule("shared-state") && tfpp::rules::shared_state.id == "shared-state");
static_assert(tfpp::find_rule("stray-dollar") && tfpp::rules::stray_dollar.id == "stray-dollar");
static_assert(tfpp::find_rule("streamed-reference") && tfpp::rules::streamed_reference.id == "streamed-reference");
static_assert(tfpp::find_rule("string-key-compared") && tfpp::rules::string_key_compared.id == "string-key-compared");
static_assert(tfpp::find_rule("uncalled-module") && tfpp::rules::uncalled_module.id == "uncalled-module");
static_assert(tfpp::find_rule("unchecked-folder") && tfpp::rules::unchecked_folder.id == "unchecked-folder");
static_assert(tfpp::find_rule("uncopied-state") && tfpp::rules::uncopied_state.id == "uncopied-state");
static_assert(tfpp::find_rule("undeclared-root-output") && tfpp::rules::undeclared_root_output.id == "undeclared-root-output");
static_assert(tfpp::find_rule("unknown-state-location") && tfpp::rules::unknown_state_location.id == "unknown-state-location");
static_assert(tfpp::find_rule("unprefixed-move") && tfpp::rules::unprefixed_move.id == "unprefixed-move");
