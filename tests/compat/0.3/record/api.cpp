// SPDX-License-Identifier: BSL-1.0
// The public interface of one release, written by tools/release_record/record_api.py. Do not edit.
// Each line compiles as long as programs can use one declaration. `a<T>()` is any value of type T.

#include <tfpp/access.hpp>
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

#ifndef TFPP_LIFETIMEBOUND
#error TFPP_LIFETIMEBOUND is gone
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

GIVES((tfpp::Severity::note), tfpp::Severity)
NAME(tfpp::EvaluationFault)
NAME(tfpp::PlanResult)
NAME(tfpp::TestRun)
GIVES((tfpp::module_call(a<std::string_view>())), tfpp::Expr)
GIVES((tfpp::save(a<const tfpp::Document&>(), a<const tfpp::PathText&>())), bool)
GIVES((tfpp::save(a<const tfpp::Document&>(), a<const tfpp::PathText&>(), a<const tfpp::SaveOptions&>())), bool)
VALID(tfpp::write_pieces(a<const tfpp::Document&>(), a<std::function<void(const char*, std::size_t)>&&>()))
VALID(tfpp::write_pieces(a<const tfpp::Document&>(), a<std::function<void(const char*, std::size_t)>&&>(), a<const tfpp::WriteOptions&>()))
GIVES((tfpp::load_value(a<const tfpp::PathText&>())), tfpp::LoadedValue)
GIVES((tfpp::plan_offline(a<const tfpp::Project&>())), tfpp::ProjectPlans)
GIVES((tfpp::plan_offline(a<const tfpp::Project&>(), a<const tfpp::OfflineOptions&>())), tfpp::ProjectPlans)
GIVES((tfpp::check(a<const tfpp::ProjectFolder<tfpp::Root>&>())), tfpp::Diagnostics)
GIVES((tfpp::check(a<const tfpp::ProjectFolder<tfpp::Root>&>(), a<const tfpp::CheckOptions&>())), tfpp::Diagnostics)
GIVES((tfpp::plan_offline(a<const tfpp::ProjectFolder<tfpp::Root>&>())), tfpp::Plan)
GIVES((tfpp::plan_offline(a<const tfpp::ProjectFolder<tfpp::Root>&>(), a<const tfpp::OfflineOptions&>())), tfpp::Plan)
VALID(tfpp::require_used_providers(a<tfpp::DocumentsRef>(), a<std::initializer_list<tfpp::KnownProvider>>()))
VALID(tfpp::require_used_providers(a<tfpp::DocumentsRef>(), a<std::initializer_list<tfpp::KnownProvider>>(), a<std::source_location>()))
GIVES((a<const tfpp::Data&>().splat()), tfpp::Expr)
GIVES((a<const tfpp::Data&>().splat(a<std::string_view>())), tfpp::Expr)
VALID(pass<tfpp::Diagnostics>(a<const tfpp::Diagnostics&>()))
VALID(pass<tfpp::Diagnostics>(a<tfpp::Diagnostics&&>()))
GIVES((a<tfpp::Diagnostics>() = a<const tfpp::Diagnostics&>()), tfpp::Diagnostics&)
GIVES((a<tfpp::Diagnostics>() = a<tfpp::Diagnostics&&>()), tfpp::Diagnostics&)
GIVES((!a<const tfpp::Diagnostics>()), bool)
GIVES((a<const tfpp::Diagnostics&>().notes()), const std::vector<tfpp::Diagnostic>&)
GIVES((a<const tfpp::Diagnostics&>().with_notes()), std::vector<tfpp::Diagnostic>)
NAME(tfpp::DirectoryEntry)
static_assert(std::is_default_constructible_v<tfpp::DirectoryEntry>);
static_assert(std::is_copy_constructible_v<tfpp::DirectoryEntry>);
static_assert(std::is_move_constructible_v<tfpp::DirectoryEntry>);
static_assert(std::is_copy_assignable_v<tfpp::DirectoryEntry>);
static_assert(std::is_move_assignable_v<tfpp::DirectoryEntry>);
GIVES((a<tfpp::DirectoryEntry&>().name), std::string&)
GIVES((a<tfpp::DirectoryEntry&>().kind), tfpp::ReferencedFile::Kind&)
VALID(tfpp::DirectoryEntry{.name = a<decltype(tfpp::DirectoryEntry::name)>(), .kind = a<decltype(tfpp::DirectoryEntry::kind)>()})
VALID(pass<tfpp::Document>(a<const tfpp::Document&>()))
VALID(pass<tfpp::Document>(a<tfpp::Document&&>()))
GIVES((a<tfpp::Document>() = a<const tfpp::Document&>()), tfpp::Document&)
GIVES((a<tfpp::Document>() = a<tfpp::Document&&>()), tfpp::Document&)
NAME(tfpp::DocumentsRef)
static_assert(std::is_copy_constructible_v<tfpp::DocumentsRef>);
static_assert(std::is_move_constructible_v<tfpp::DocumentsRef>);
static_assert(std::is_copy_assignable_v<tfpp::DocumentsRef>);
static_assert(std::is_move_assignable_v<tfpp::DocumentsRef>);
VALID(pass<tfpp::DocumentsRef>(a<tfpp::Document&>()))
VALID(pass<tfpp::DocumentsRef>(a<tfpp::Root&>()))
GIVES((a<const tfpp::Ephemeral&>().splat()), tfpp::Expr)
GIVES((a<const tfpp::Ephemeral&>().splat(a<std::string_view>())), tfpp::Expr)
VALID(pass<tfpp::EvaluatedNumber>(a<const tfpp::EvaluatedNumber&>()))
VALID(pass<tfpp::EvaluatedNumber>(a<tfpp::EvaluatedNumber&&>()))
GIVES((a<tfpp::EvaluatedNumber>() = a<tfpp::EvaluatedNumber>()), tfpp::EvaluatedNumber&)
GIVES((a<const tfpp::EvaluatedNumber&>().is_infinite()), bool)
GIVES((a<const tfpp::EvaluatedValue&>().has_known_type()), bool)
GIVES((a<const tfpp::EvaluatedValue&>().is_never_null()), bool)
GIVES((a<const tfpp::EvaluatedValue&>().never_null()), tfpp::EvaluatedValue)
GIVES((a<const tfpp::EvaluatedValue&>().known_prefix()), std::string_view)
GIVES((a<const tfpp::EvaluatedValue&>().bounds()), std::optional<tfpp::EvaluatedValue::Bounds>)
GIVES((a<const tfpp::EvaluatedValue&>().within(a<tfpp::EvaluatedValue::Bounds>())), tfpp::EvaluatedValue)
GIVES((a<const tfpp::EvaluatedValue&>().has_known_size()), bool)
GIVES((a<const tfpp::EvaluatedValue&>().deeply_unmarked()), tfpp::EvaluatedValue)
GIVES((tfpp::EvaluatedValue::starting_with(a<std::string_view>())), tfpp::EvaluatedValue)
MEMBER(Bounds, tfpp::EvaluatedValue)
static_assert(std::is_default_constructible_v<tfpp::EvaluatedValue::Bounds>);
static_assert(std::is_copy_constructible_v<tfpp::EvaluatedValue::Bounds>);
static_assert(std::is_move_constructible_v<tfpp::EvaluatedValue::Bounds>);
static_assert(std::is_copy_assignable_v<tfpp::EvaluatedValue::Bounds>);
static_assert(std::is_move_assignable_v<tfpp::EvaluatedValue::Bounds>);
GIVES((tfpp::EvaluatedValue::Bounds::unbounded), std::size_t)
GIVES((a<tfpp::EvaluatedValue::Bounds&>().low), std::size_t&)
GIVES((a<tfpp::EvaluatedValue::Bounds&>().high), std::size_t&)
VALID(tfpp::EvaluatedValue::Bounds{.low = a<decltype(tfpp::EvaluatedValue::Bounds::low)>(), .high = a<decltype(tfpp::EvaluatedValue::Bounds::high)>()})
GIVES((a<tfpp::EvaluationScope>().product()), std::optional<tfpp::grammar::Product>)
GIVES((a<tfpp::EvaluationScope>().target()), std::optional<tfpp::grammar::Target>)
VALID(a<tfpp::EvaluationScope>().lacks_library(a<std::string_view>()))
GIVES((a<tfpp::EvaluationScope>().hides_values()), bool)
GIVES((a<tfpp::EvaluationScope>().files_in(a<std::string_view>())), std::optional<std::vector<tfpp::DirectoryEntry>>)
GIVES((a<tfpp::EvaluationScope>().may_read_files()), bool)
MEMBER(provider_result, tfpp::EvaluationScope)
NAME(tfpp::FolderEdits)
GIVES((a<const tfpp::Loaded&>().as<int>()), int)
GIVES((a<const tfpp::Loaded&>().as<int>(a<const tfpp::StructOptions&>())), int)
NAME(tfpp::LoadedValue)
static_assert(std::is_copy_constructible_v<tfpp::LoadedValue>);
static_assert(std::is_move_constructible_v<tfpp::LoadedValue>);
static_assert(std::is_copy_assignable_v<tfpp::LoadedValue>);
static_assert(std::is_move_assignable_v<tfpp::LoadedValue>);
GIVES((a<const tfpp::LoadedValue&>().as<int>()), int)
GIVES((a<const tfpp::LoadedValue&>().as<int>(a<const tfpp::StructOptions&>())), int)
GIVES((a<const tfpp::LocalModule&>().document()), const tfpp::Document&)
GIVES((a<const tfpp::LocalModule&>().document(a<std::string_view>())), const tfpp::Document&)
GIVES((a<tfpp::LocalModule>().for_each<tfpp::Resource>(a<std::string_view>(), a<std::function<void(tfpp::Resource&)>&&>())), std::size_t)
NAME(tfpp::Mocks)
static_assert(std::is_default_constructible_v<tfpp::Mocks>);
static_assert(std::is_copy_constructible_v<tfpp::Mocks>);
static_assert(std::is_move_constructible_v<tfpp::Mocks>);
static_assert(std::is_copy_assignable_v<tfpp::Mocks>);
static_assert(std::is_move_assignable_v<tfpp::Mocks>);
GIVES((a<tfpp::Mocks>().data(a<std::string_view>(), a<const tfpp::Object&>())), tfpp::Mocks&)
GIVES((a<tfpp::Mocks>().data(a<std::string_view>(), a<const tfpp::Object&>(), a<std::source_location>())), tfpp::Mocks&)
GIVES((a<tfpp::Mocks>().resource(a<std::string_view>(), a<const tfpp::Object&>())), tfpp::Mocks&)
GIVES((a<tfpp::Mocks>().resource(a<std::string_view>(), a<const tfpp::Object&>(), a<std::source_location>())), tfpp::Mocks&)
GIVES((a<tfpp::Mocks>().module(a<std::string_view>(), a<const tfpp::Object&>())), tfpp::Mocks&)
GIVES((a<tfpp::Mocks>().module(a<std::string_view>(), a<const tfpp::Object&>(), a<std::source_location>())), tfpp::Mocks&)
GIVES((a<tfpp::Mocks>().function(a<std::string_view>(), a<const tfpp::ValueView&>())), tfpp::Mocks&)
GIVES((a<tfpp::Mocks>().function(a<std::string_view>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Mocks&)
GIVES((a<tfpp::Mocks>().function(a<std::string_view>(), a<const tfpp::List<>&>(), a<const tfpp::ValueView&>())), tfpp::Mocks&)
GIVES((a<tfpp::Mocks>().function(a<std::string_view>(), a<const tfpp::List<>&>(), a<const tfpp::ValueView&>(), a<std::source_location>())), tfpp::Mocks&)
GIVES((a<tfpp::Mocks>().add(a<const tfpp::BlockView&>())), tfpp::Mocks&)
GIVES((a<tfpp::Mocks>().add(a<const tfpp::Document&>())), tfpp::Mocks&)
GIVES((a<const tfpp::Module&>().splat()), tfpp::Expr)
GIVES((a<const tfpp::Module&>().splat(a<std::string_view>())), tfpp::Expr)
GIVES((a<tfpp::MoveSuggestions&>().lost), std::vector<tfpp::MoveWarning>&)
GIVES((a<tfpp::MoveSuggestions&>().unknown), std::vector<tfpp::MoveWarning>&)
VALID(tfpp::MoveSuggestions{.moves = a<decltype(tfpp::MoveSuggestions::moves)>(), .refused = a<decltype(tfpp::MoveSuggestions::refused)>(), .diagnostics = a<decltype(tfpp::MoveSuggestions::diagnostics)>(), .lost = a<decltype(tfpp::MoveSuggestions::lost)>(), .unknown = a<decltype(tfpp::MoveSuggestions::unknown)>()})
NAME(tfpp::MoveWarning)
static_assert(std::is_default_constructible_v<tfpp::MoveWarning>);
static_assert(std::is_copy_constructible_v<tfpp::MoveWarning>);
static_assert(std::is_move_constructible_v<tfpp::MoveWarning>);
static_assert(std::is_copy_assignable_v<tfpp::MoveWarning>);
static_assert(std::is_move_assignable_v<tfpp::MoveWarning>);
GIVES((a<tfpp::MoveWarning&>().address), std::string&)
GIVES((a<tfpp::MoveWarning&>().reason), std::string&)
VALID(tfpp::MoveWarning{.address = a<decltype(tfpp::MoveWarning::address)>(), .reason = a<decltype(tfpp::MoveWarning::reason)>()})
GIVES((a<tfpp::OfflineOptions&>().mocks), tfpp::Mocks&)
GIVES((a<tfpp::OfflineOptions&>().workspace), std::string&)
VALID(tfpp::OfflineOptions{.schemas = a<decltype(tfpp::OfflineOptions::schemas)>(), .variables = a<decltype(tfpp::OfflineOptions::variables)>(), .target = a<decltype(tfpp::OfflineOptions::target)>(), .mocks = a<decltype(tfpp::OfflineOptions::mocks)>(), .workspace = a<decltype(tfpp::OfflineOptions::workspace)>()})
GIVES((a<tfpp::OutputChange&>().root), std::string&)
VALID(tfpp::OutputChange{.name = a<decltype(tfpp::OutputChange::name)>(), .action = a<decltype(tfpp::OutputChange::action)>(), .sensitive = a<decltype(tfpp::OutputChange::sensitive)>(), .before = a<decltype(tfpp::OutputChange::before)>(), .after = a<decltype(tfpp::OutputChange::after)>(), .after_unknown = a<decltype(tfpp::OutputChange::after_unknown)>(), .root = a<decltype(tfpp::OutputChange::root)>()})
GIVES((a<tfpp::Plan&>().invocations), std::vector<std::string>&)
GIVES((a<tfpp::Plan&>().left_out), std::vector<std::string>&)
VALID(tfpp::Plan{.ok = a<decltype(tfpp::Plan::ok)>(), .has_changes = a<decltype(tfpp::Plan::has_changes)>(), .is_complete = a<decltype(tfpp::Plan::is_complete)>(), .changes = a<decltype(tfpp::Plan::changes)>(), .drift = a<decltype(tfpp::Plan::drift)>(), .outputs = a<decltype(tfpp::Plan::outputs)>(), .checks = a<decltype(tfpp::Plan::checks)>(), .prior_state = a<decltype(tfpp::Plan::prior_state)>(), .diagnostics = a<decltype(tfpp::Plan::diagnostics)>(), .json = a<decltype(tfpp::Plan::json)>(), .invocations = a<decltype(tfpp::Plan::invocations)>(), .left_out = a<decltype(tfpp::Plan::left_out)>()})
VALID(pass<tfpp::Project>({}))
VALID(pass<tfpp::Project>(a<const tfpp::Project&>()))
VALID(pass<tfpp::Project>(a<tfpp::Project&&>()))
GIVES((a<tfpp::Project>() = a<const tfpp::Project&>()), tfpp::Project&)
GIVES((a<tfpp::Project>() = a<tfpp::Project&&>()), tfpp::Project&)
GIVES((a<tfpp::Project>().for_each<tfpp::Resource>(a<std::string_view>(), a<std::function<void(tfpp::Resource&)>&&>())), std::size_t)
NAME(tfpp::ProjectPlans)
static_assert(std::is_default_constructible_v<tfpp::ProjectPlans>);
static_assert(std::is_copy_constructible_v<tfpp::ProjectPlans>);
static_assert(std::is_move_constructible_v<tfpp::ProjectPlans>);
static_assert(std::is_copy_assignable_v<tfpp::ProjectPlans>);
static_assert(std::is_move_assignable_v<tfpp::ProjectPlans>);
static_assert(std::equality_comparable<tfpp::ProjectPlans>);
VALID(a<std::ostream&>() << a<const tfpp::ProjectPlans&>())
VALID(static_cast<bool>(a<const tfpp::ProjectPlans&>()))
VALID(static_cast<tfpp::Plan>(a<const tfpp::ProjectPlans&>()))
GIVES((a<tfpp::RefusedMove&>().remedy), std::string&)
VALID(tfpp::RefusedMove{.from = a<decltype(tfpp::RefusedMove::from)>(), .candidates = a<decltype(tfpp::RefusedMove::candidates)>(), .reason = a<decltype(tfpp::RefusedMove::reason)>(), .remedy = a<decltype(tfpp::RefusedMove::remedy)>()})
GIVES((a<const tfpp::Resource&>().splat()), tfpp::Expr)
GIVES((a<const tfpp::Resource&>().splat(a<std::string_view>())), tfpp::Expr)
GIVES((a<tfpp::ResourceChange&>().deposed), std::string&)
GIVES((a<tfpp::ResourceChange&>().is_import), bool&)
GIVES((a<tfpp::ResourceChange&>().forgets_old), bool&)
GIVES((a<tfpp::ResourceChange&>().root), std::string&)
VALID(tfpp::ResourceChange{.address = a<decltype(tfpp::ResourceChange::address)>(), .previous_address = a<decltype(tfpp::ResourceChange::previous_address)>(), .module_address = a<decltype(tfpp::ResourceChange::module_address)>(), .is_data = a<decltype(tfpp::ResourceChange::is_data)>(), .type = a<decltype(tfpp::ResourceChange::type)>(), .name = a<decltype(tfpp::ResourceChange::name)>(), .index = a<decltype(tfpp::ResourceChange::index)>(), .action = a<decltype(tfpp::ResourceChange::action)>(), .reason = a<decltype(tfpp::ResourceChange::reason)>(), .before = a<decltype(tfpp::ResourceChange::before)>(), .after = a<decltype(tfpp::ResourceChange::after)>(), .after_unknown = a<decltype(tfpp::ResourceChange::after_unknown)>(), .before_sensitive = a<decltype(tfpp::ResourceChange::before_sensitive)>(), .after_sensitive = a<decltype(tfpp::ResourceChange::after_sensitive)>(), .replace_paths = a<decltype(tfpp::ResourceChange::replace_paths)>(), .import_id = a<decltype(tfpp::ResourceChange::import_id)>(), .json = a<decltype(tfpp::ResourceChange::json)>(), .deposed = a<decltype(tfpp::ResourceChange::deposed)>(), .is_import = a<decltype(tfpp::ResourceChange::is_import)>(), .forgets_old = a<decltype(tfpp::ResourceChange::forgets_old)>(), .root = a<decltype(tfpp::ResourceChange::root)>()})
GIVES((a<tfpp::Root>().backend(a<std::string_view>(), a<const tfpp::Body&>())), tfpp::Root&)
GIVES((a<tfpp::Root>().backend(a<std::string_view>(), a<const tfpp::Body&>(), a<const std::source_location&>())), tfpp::Root&)
GIVES((a<tfpp::Root>().backend(a<const tfpp::built_in::backend::S3&>())), tfpp::Root&)
GIVES((a<tfpp::Root>().backend(a<const tfpp::built_in::backend::S3&>(), a<const std::source_location&>())), tfpp::Root&)
GIVES((a<const tfpp::Root&>().document()), const tfpp::Document&)
GIVES((a<const tfpp::Root&>().document(a<std::string_view>())), const tfpp::Document&)
GIVES((a<tfpp::Root>().for_each<tfpp::Resource>(a<std::string_view>(), a<std::function<void(tfpp::Resource&)>&&>())), std::size_t)
GIVES((a<tfpp::SaveReport&>().skipped), std::vector<std::string>&)
VALID(tfpp::SaveReport{.written = a<decltype(tfpp::SaveReport::written)>(), .unchanged = a<decltype(tfpp::SaveReport::unchanged)>(), .removed = a<decltype(tfpp::SaveReport::removed)>(), .edited = a<decltype(tfpp::SaveReport::edited)>(), .moves = a<decltype(tfpp::SaveReport::moves)>(), .diff = a<decltype(tfpp::SaveReport::diff)>(), .skipped = a<decltype(tfpp::SaveReport::skipped)>()})
VALID(pass<tfpp::Scope>({a<tfpp::Root&>(), a<std::string_view>()}))
GIVES((a<tfpp::StateResource&>().deposed), std::string&)
VALID(tfpp::StateResource{.address = a<decltype(tfpp::StateResource::address)>(), .module_address = a<decltype(tfpp::StateResource::module_address)>(), .is_data = a<decltype(tfpp::StateResource::is_data)>(), .type = a<decltype(tfpp::StateResource::type)>(), .name = a<decltype(tfpp::StateResource::name)>(), .values = a<decltype(tfpp::StateResource::values)>(), .sensitive_values = a<decltype(tfpp::StateResource::sensitive_values)>(), .deposed = a<decltype(tfpp::StateResource::deposed)>()})
NAME(tfpp::StructOptions)
static_assert(std::is_default_constructible_v<tfpp::StructOptions>);
static_assert(std::is_copy_constructible_v<tfpp::StructOptions>);
static_assert(std::is_move_constructible_v<tfpp::StructOptions>);
static_assert(std::is_copy_assignable_v<tfpp::StructOptions>);
static_assert(std::is_move_assignable_v<tfpp::StructOptions>);
GIVES((a<tfpp::StructOptions&>().ignore_unknown_keys), bool&)
VALID(tfpp::StructOptions{.ignore_unknown_keys = a<decltype(tfpp::StructOptions::ignore_unknown_keys)>()})
GIVES((a<const tfpp::Variable&>().splat(a<std::string_view>())), tfpp::Expr)
GIVES((a<const tfpp::Variable&>().splat()), tfpp::Expr)
GIVES((a<tfpp::WriteOptions&>().line_width), unsigned&)
VALID(tfpp::WriteOptions{.layout = a<decltype(tfpp::WriteOptions::layout)>(), .order = a<decltype(tfpp::WriteOptions::order)>(), .target = a<decltype(tfpp::WriteOptions::target)>(), .override_file = a<decltype(tfpp::WriteOptions::override_file)>(), .schemas = a<decltype(tfpp::WriteOptions::schemas)>(), .form = a<decltype(tfpp::WriteOptions::form)>(), .line_width = a<decltype(tfpp::WriteOptions::line_width)>()})
VALID(a<const tfpp::built_in::Data&>().splat(a<std::string_view>()))
GIVES((tfpp::built_in::remote_state(a<std::string_view>(), a<const tfpp::built_in::backend::S3&>(), a<tfpp::grammar::Target>())), tfpp::built_in::data::RemoteState)
GIVES((tfpp::built_in::remote_state(a<std::string_view>(), a<const tfpp::built_in::backend::S3&>(), a<tfpp::grammar::Target>(), a<std::source_location>())), tfpp::built_in::data::RemoteState)
GIVES((a<tfpp::built_in::backend::Azurerm>().timeout_seconds(a<tfpp::Expr>())), tfpp::built_in::backend::Azurerm&)
GIVES((a<tfpp::built_in::backend::Gcs>().universe_domain(a<tfpp::Expr>())), tfpp::built_in::backend::Gcs&)
GIVES((a<tfpp::built_in::backend::Http>().headers(a<tfpp::Expr>())), tfpp::built_in::backend::Http&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().exec(a<const std::map<std::string, int>&>())), tfpp::built_in::backend::Kubernetes&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().exec(a<const std::map<std::string, int>&>(), a<tfpp::typed::Location>())), tfpp::built_in::backend::Kubernetes&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().exec(a<std::initializer_list<tfpp::MemberView>>())), tfpp::built_in::backend::Kubernetes&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().exec(a<std::initializer_list<tfpp::MemberView>>(), a<tfpp::typed::Location>())), tfpp::built_in::backend::Kubernetes&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().exec(a<const tfpp::built_in::backend::generated::kubernetes::ExecBraces<tfpp::built_in::backend::Kubernetes::Exec>&>())), tfpp::built_in::backend::Kubernetes&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().exec(a<const tfpp::built_in::backend::generated::kubernetes::ExecBraces<tfpp::built_in::backend::Kubernetes::Exec>&>(), a<tfpp::typed::Location>())), tfpp::built_in::backend::Kubernetes&)
GIVES((a<tfpp::built_in::backend::Pg>().index_name(a<tfpp::Expr>())), tfpp::built_in::backend::Pg&)
GIVES((a<tfpp::built_in::backend::Pg>().table_name(a<tfpp::Expr>())), tfpp::built_in::backend::Pg&)
GIVES((a<tfpp::built_in::backend::S3>().assume_role(a<const std::map<std::string, int>&>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().assume_role(a<const std::map<std::string, int>&>(), a<tfpp::typed::Location>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().assume_role(a<std::initializer_list<tfpp::MemberView>>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().assume_role(a<std::initializer_list<tfpp::MemberView>>(), a<tfpp::typed::Location>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().assume_role(a<const tfpp::built_in::backend::generated::s3::AssumeRoleBraces<tfpp::built_in::backend::S3::AssumeRole>&>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().assume_role(a<const tfpp::built_in::backend::generated::s3::AssumeRoleBraces<tfpp::built_in::backend::S3::AssumeRole>&>(), a<tfpp::typed::Location>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().assume_role_duration_seconds(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().assume_role_policy(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().assume_role_policy_arns(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().assume_role_tags(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().assume_role_transitive_tag_keys(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().assume_role_with_web_identity(a<const std::map<std::string, int>&>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().assume_role_with_web_identity(a<const std::map<std::string, int>&>(), a<tfpp::typed::Location>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().assume_role_with_web_identity(a<std::initializer_list<tfpp::MemberView>>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().assume_role_with_web_identity(a<std::initializer_list<tfpp::MemberView>>(), a<tfpp::typed::Location>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().assume_role_with_web_identity(a<const tfpp::built_in::backend::generated::s3::AssumeRoleWithWebIdentityBraces<tfpp::built_in::backend::S3::AssumeRoleWithWebIdentity>&>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().assume_role_with_web_identity(a<const tfpp::built_in::backend::generated::s3::AssumeRoleWithWebIdentityBraces<tfpp::built_in::backend::S3::AssumeRoleWithWebIdentity>&>(), a<tfpp::typed::Location>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().external_id(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().lock_tags(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().role_arn(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().session_name(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
GIVES((a<tfpp::built_in::backend::S3>().state_tags(a<tfpp::Expr>())), tfpp::built_in::backend::S3&)
VALID(a<const tfpp::built_in::data::RemoteState&>().splat(a<std::string_view>()))
NAME(tfpp::grammar::TypeKind)
GIVES((tfpp::grammar::TypeKind::any), tfpp::grammar::TypeKind)
GIVES((tfpp::grammar::TypeKind::boolean), tfpp::grammar::TypeKind)
GIVES((tfpp::grammar::TypeKind::number), tfpp::grammar::TypeKind)
GIVES((tfpp::grammar::TypeKind::string), tfpp::grammar::TypeKind)
GIVES((tfpp::grammar::TypeKind::list), tfpp::grammar::TypeKind)
GIVES((tfpp::grammar::TypeKind::set), tfpp::grammar::TypeKind)
GIVES((tfpp::grammar::TypeKind::map), tfpp::grammar::TypeKind)
GIVES((tfpp::grammar::TypeKind::tuple), tfpp::grammar::TypeKind)
GIVES((tfpp::grammar::TypeKind::object), tfpp::grammar::TypeKind)
GIVES((tfpp::grammar::TypeKind::dynamic), tfpp::grammar::TypeKind)
VALID(tfpp::grammar::backend_rows)
VALID(tfpp::grammar::location_settings)
GIVES((tfpp::grammar::tofu_object_since), tfpp::grammar::Since)
GIVES((tfpp::grammar::tofu_files_since), tfpp::grammar::Since)
GIVES((tfpp::grammar::removed_backends_since), tfpp::grammar::Since)
GIVES((tfpp::grammar::validated_backend_since), tfpp::grammar::Since)
GIVES((tfpp::grammar::required_version_ignored_since), tfpp::grammar::Since)
GIVES((tfpp::grammar::tolerated_nested_imports_since), tfpp::grammar::Since)
VALID(tfpp::grammar::type_words)
GIVES((tfpp::grammar::is_refused(a<const tfpp::grammar::Label&>(), a<std::string_view>(), a<tfpp::grammar::Target>())), bool)
GIVES((tfpp::grammar::kind_converts(a<tfpp::grammar::TypeKind>(), a<tfpp::grammar::TypeKind>())), bool)
GIVES((tfpp::grammar::converts_to_number(a<std::string_view>())), bool)
GIVES((tfpp::grammar::text_converts(a<std::string_view>(), a<tfpp::grammar::TypeKind>())), bool)
GIVES((tfpp::grammar::type_word(a<tfpp::grammar::TypeKind>())), std::string_view)
GIVES((tfpp::grammar::type_kind(a<std::string_view>())), tfpp::grammar::TypeKind)
GIVES((tfpp::grammar::is_primitive(a<tfpp::grammar::TypeKind>())), bool)
GIVES((tfpp::grammar::is_collection(a<tfpp::grammar::TypeKind>())), bool)
GIVES((tfpp::grammar::is_sequence(a<tfpp::grammar::TypeKind>())), bool)
GIVES((tfpp::grammar::has_keys(a<tfpp::grammar::TypeKind>())), bool)
NAME(tfpp::testing::count_is)
GIVES((tfpp::testing::planned_outputs()), tfpp::testing::ChangeSelector)
GIVES((tfpp::testing::planned_outputs(a<std::string_view>())), tfpp::testing::ChangeSelector)
GIVES((tfpp::testing::has_output(a<const tfpp::Plan&>(), a<std::string_view>(), a<const tfpp::testing::Expectation&>())), tfpp::testing::Verdict)
GIVES((tfpp::testing::output_is(a<const tfpp::Plan&>(), a<std::string_view>(), a<const tfpp::testing::Matcher&>())), tfpp::testing::Verdict)
GIVES((a<tfpp::testing::ChangeSelector&>().selects_outputs), bool&)
VALID(tfpp::testing::ChangeSelector{.action = a<decltype(tfpp::testing::ChangeSelector::action)>(), .pattern = a<decltype(tfpp::testing::ChangeSelector::pattern)>(), .selects_outputs = a<decltype(tfpp::testing::ChangeSelector::selects_outputs)>()})
VALID(pass<tfpp::testing::Expectation>(a<const tfpp::testing::Expectation&>()))
VALID(pass<tfpp::testing::Expectation>(a<tfpp::testing::Expectation&&>()))
GIVES((a<tfpp::testing::Expectation>() = a<const tfpp::testing::Expectation&>()), tfpp::testing::Expectation&)
GIVES((a<tfpp::testing::Expectation>() = a<tfpp::testing::Expectation&&>()), tfpp::testing::Expectation&)
VALID(pass<tfpp::testing::Subject>(a<const tfpp::Root&>()))
GIVES((a<const tfpp::testing::TerraformVerdict&>().undecided()), bool)
GIVES((a<const tfpp::testing::Verdict&>().undecided()), bool)
GIVES((tfpp::typed::Flag::overloaded), tfpp::typed::Flag)
NAME(tfpp::typed::ByName)
static_assert(std::is_default_constructible_v<tfpp::typed::ByName>);
static_assert(std::is_copy_constructible_v<tfpp::typed::ByName>);
static_assert(std::is_move_constructible_v<tfpp::typed::ByName>);
static_assert(std::is_copy_assignable_v<tfpp::typed::ByName>);
static_assert(std::is_move_assignable_v<tfpp::typed::ByName>);
VALID(pass<tfpp::typed::ByName>({}))
NAME(tfpp::typed::NotRequired)
static_assert(std::is_default_constructible_v<tfpp::typed::NotRequired>);
static_assert(std::is_copy_constructible_v<tfpp::typed::NotRequired>);
static_assert(std::is_move_constructible_v<tfpp::typed::NotRequired>);
static_assert(std::is_copy_assignable_v<tfpp::typed::NotRequired>);
static_assert(std::is_move_assignable_v<tfpp::typed::NotRequired>);
VALID(pass<tfpp::typed::NotRequired>({}))
static_assert(tfpp::find_rule("ignored-file") && tfpp::rules::ignored_file.id == "ignored-file");
static_assert(tfpp::find_rule("const-variable") && tfpp::rules::const_variable.id == "const-variable");
static_assert(tfpp::find_rule("deprecated-root-output") && tfpp::rules::deprecated_root_output.id == "deprecated-root-output");
static_assert(tfpp::find_rule("empty-deprecation") && tfpp::rules::empty_deprecation.id == "empty-deprecation");
static_assert(tfpp::find_rule("failed-condition") && tfpp::rules::failed_condition.id == "failed-condition");
static_assert(tfpp::find_rule("invalid-mock") && tfpp::rules::invalid_mock.id == "invalid-mock");
static_assert(tfpp::find_rule("missing-library") && tfpp::rules::missing_library.id == "missing-library");
static_assert(tfpp::find_rule("mock-values") && tfpp::rules::mock_values.id == "mock-values");
static_assert(tfpp::find_rule("output-type") && tfpp::rules::output_type.id == "output-type");
static_assert(tfpp::find_rule("provider-instance-key") && tfpp::rules::provider_instance_key.id == "provider-instance-key");
static_assert(tfpp::find_rule("static-context") && tfpp::rules::static_context.id == "static-context");
static_assert(tfpp::find_rule("unchecked-module-call") && tfpp::rules::unchecked_module_call.id == "unchecked-module-call");
static_assert(tfpp::find_rule("uninstalled-module") && tfpp::rules::uninstalled_module.id == "uninstalled-module");
static_assert(tfpp::find_rule("unknown-backend") && tfpp::rules::unknown_backend.id == "unknown-backend");
