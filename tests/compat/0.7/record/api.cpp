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
#define ADDRESS(...) void AT_LINE(__LINE__)() { auto pointer = &__VA_ARGS__; }
#define GIVES(expression, ...) VALID(expression) static_assert(gives<__VA_ARGS__, decltype(expression)>);

struct Plain { int size; };
enum class Choice { first, second };
struct Visitor { template <class... Arguments> void operator()(const Arguments&...) const {} };

GIVES((tfpp::without_known_findings(a<const tfpp::Diagnostics&>(), a<const tfpp::PathText&>())), tfpp::Diagnostics)
ADDRESS(tfpp::without_known_findings)
VALID(tfpp::comment_above(a<std::string_view>(), a<const tfpp::Object&>()))
VALID(tfpp::comment_after(a<const tfpp::Object&>(), a<std::string_view>()))
GIVES((tfpp::save_as_command(a<const tfpp::Project&>(), a<tfpp::ProjectOptions>(), a<int>(), a<const char*const*>())), int)
ADDRESS(tfpp::save_as_command)
GIVES((a<tfpp::Action>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Action&)
ADDRESS(tfpp::Action::comment_above)
GIVES((a<tfpp::Action>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Action&)
ADDRESS(tfpp::Action::comment_after)
GIVES((a<tfpp::Action>().comment_here(a<std::string_view>())), tfpp::Action&)
ADDRESS(tfpp::Action::comment_here)
GIVES((a<tfpp::ActionTrigger>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::ActionTrigger&)
ADDRESS(tfpp::ActionTrigger::comment_above)
GIVES((a<tfpp::ActionTrigger>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::ActionTrigger&)
ADDRESS(tfpp::ActionTrigger::comment_after)
GIVES((a<tfpp::ActionTrigger>().comment_here(a<std::string_view>())), tfpp::ActionTrigger&)
ADDRESS(tfpp::ActionTrigger::comment_here)
GIVES((a<tfpp::BackendConfig>().comment_here(a<std::string_view>())), tfpp::BackendConfig&)
ADDRESS(tfpp::BackendConfig::comment_here)
GIVES((a<tfpp::BackendConfig>().comment_here(a<std::string_view>())), tfpp::Document&)
GIVES((a<tfpp::Block>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Block&)
ADDRESS(tfpp::Block::comment_above)
GIVES((a<tfpp::Block>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Block&)
ADDRESS(tfpp::Block::comment_after)
GIVES((a<tfpp::Block>().comment_here(a<std::string_view>())), tfpp::Block&)
ADDRESS(tfpp::Block::comment_here)
GIVES((a<tfpp::Body>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Body&)
ADDRESS(tfpp::Body::comment_above)
GIVES((a<tfpp::Body>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Body&)
ADDRESS(tfpp::Body::comment_after)
GIVES((a<tfpp::Body>().comment_here(a<std::string_view>())), tfpp::Body&)
ADDRESS(tfpp::Body::comment_here)
GIVES((a<tfpp::Check>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Check&)
ADDRESS(tfpp::Check::comment_above)
GIVES((a<tfpp::Check>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Check&)
ADDRESS(tfpp::Check::comment_after)
GIVES((a<tfpp::Check>().comment_here(a<std::string_view>())), tfpp::Check&)
ADDRESS(tfpp::Check::comment_here)
GIVES((a<tfpp::Cloud>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Cloud&)
ADDRESS(tfpp::Cloud::comment_above)
GIVES((a<tfpp::Cloud>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Cloud&)
ADDRESS(tfpp::Cloud::comment_after)
GIVES((a<tfpp::Cloud>().comment_here(a<std::string_view>())), tfpp::Cloud&)
ADDRESS(tfpp::Cloud::comment_here)
GIVES((a<tfpp::Connection>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Connection&)
ADDRESS(tfpp::Connection::comment_above)
GIVES((a<tfpp::Connection>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Connection&)
ADDRESS(tfpp::Connection::comment_after)
GIVES((a<tfpp::Connection>().comment_here(a<std::string_view>())), tfpp::Connection&)
ADDRESS(tfpp::Connection::comment_here)
GIVES((a<tfpp::Data>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Data&)
ADDRESS(tfpp::Data::comment_above)
GIVES((a<tfpp::Data>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Data&)
ADDRESS(tfpp::Data::comment_after)
GIVES((a<tfpp::Data>().comment_here(a<std::string_view>())), tfpp::Data&)
ADDRESS(tfpp::Data::comment_here)
GIVES((a<tfpp::Document>().comment_here(a<std::string_view>())), tfpp::Document&)
ADDRESS(tfpp::Document::comment_here)
GIVES((a<tfpp::Dynamic>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Dynamic&)
ADDRESS(tfpp::Dynamic::comment_above)
GIVES((a<tfpp::Dynamic>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Dynamic&)
ADDRESS(tfpp::Dynamic::comment_after)
GIVES((a<tfpp::Dynamic>().comment_here(a<std::string_view>())), tfpp::Dynamic&)
ADDRESS(tfpp::Dynamic::comment_here)
GIVES((a<tfpp::Encryption>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Encryption&)
ADDRESS(tfpp::Encryption::comment_above)
GIVES((a<tfpp::Encryption>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Encryption&)
ADDRESS(tfpp::Encryption::comment_after)
GIVES((a<tfpp::Encryption>().comment_here(a<std::string_view>())), tfpp::Encryption&)
ADDRESS(tfpp::Encryption::comment_here)
GIVES((a<tfpp::EncryptionMethod>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::EncryptionMethod&)
ADDRESS(tfpp::EncryptionMethod::comment_above)
GIVES((a<tfpp::EncryptionMethod>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::EncryptionMethod&)
ADDRESS(tfpp::EncryptionMethod::comment_after)
GIVES((a<tfpp::EncryptionMethod>().comment_here(a<std::string_view>())), tfpp::EncryptionMethod&)
ADDRESS(tfpp::EncryptionMethod::comment_here)
GIVES((a<tfpp::Ephemeral>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Ephemeral&)
ADDRESS(tfpp::Ephemeral::comment_above)
GIVES((a<tfpp::Ephemeral>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Ephemeral&)
ADDRESS(tfpp::Ephemeral::comment_after)
GIVES((a<tfpp::Ephemeral>().comment_here(a<std::string_view>())), tfpp::Ephemeral&)
ADDRESS(tfpp::Ephemeral::comment_here)
GIVES((a<const tfpp::EvaluationScope&>().is_deployed()), bool)
ADDRESS(tfpp::EvaluationScope::is_deployed)
GIVES((a<tfpp::Import>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Import&)
ADDRESS(tfpp::Import::comment_above)
GIVES((a<tfpp::Import>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Import&)
ADDRESS(tfpp::Import::comment_after)
GIVES((a<tfpp::Import>().comment_here(a<std::string_view>())), tfpp::Import&)
ADDRESS(tfpp::Import::comment_here)
GIVES((a<tfpp::KeyProvider>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::KeyProvider&)
ADDRESS(tfpp::KeyProvider::comment_above)
GIVES((a<tfpp::KeyProvider>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::KeyProvider&)
ADDRESS(tfpp::KeyProvider::comment_after)
GIVES((a<tfpp::KeyProvider>().comment_here(a<std::string_view>())), tfpp::KeyProvider&)
ADDRESS(tfpp::KeyProvider::comment_here)
GIVES((a<tfpp::Language>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Language&)
ADDRESS(tfpp::Language::comment_above)
GIVES((a<tfpp::Language>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Language&)
ADDRESS(tfpp::Language::comment_after)
GIVES((a<tfpp::Language>().comment_here(a<std::string_view>())), tfpp::Language&)
ADDRESS(tfpp::Language::comment_here)
GIVES((a<tfpp::Lifecycle>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Lifecycle&)
ADDRESS(tfpp::Lifecycle::comment_above)
GIVES((a<tfpp::Lifecycle>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Lifecycle&)
ADDRESS(tfpp::Lifecycle::comment_after)
GIVES((a<tfpp::Lifecycle>().comment_here(a<std::string_view>())), tfpp::Lifecycle&)
ADDRESS(tfpp::Lifecycle::comment_here)
GIVES((a<tfpp::ListResource>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::ListResource&)
ADDRESS(tfpp::ListResource::comment_above)
GIVES((a<tfpp::ListResource>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::ListResource&)
ADDRESS(tfpp::ListResource::comment_after)
GIVES((a<tfpp::ListResource>().comment_here(a<std::string_view>())), tfpp::ListResource&)
ADDRESS(tfpp::ListResource::comment_here)
GIVES((a<tfpp::Locals>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Locals&)
ADDRESS(tfpp::Locals::comment_above)
GIVES((a<tfpp::Locals>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Locals&)
ADDRESS(tfpp::Locals::comment_after)
GIVES((a<tfpp::Locals>().comment_here(a<std::string_view>())), tfpp::Locals&)
ADDRESS(tfpp::Locals::comment_here)
GIVES((a<tfpp::MockData>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::MockData&)
ADDRESS(tfpp::MockData::comment_above)
GIVES((a<tfpp::MockData>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::MockData&)
ADDRESS(tfpp::MockData::comment_after)
GIVES((a<tfpp::MockData>().comment_here(a<std::string_view>())), tfpp::MockData&)
ADDRESS(tfpp::MockData::comment_here)
GIVES((a<tfpp::MockEphemeral>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::MockEphemeral&)
ADDRESS(tfpp::MockEphemeral::comment_above)
GIVES((a<tfpp::MockEphemeral>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::MockEphemeral&)
ADDRESS(tfpp::MockEphemeral::comment_after)
GIVES((a<tfpp::MockEphemeral>().comment_here(a<std::string_view>())), tfpp::MockEphemeral&)
ADDRESS(tfpp::MockEphemeral::comment_here)
GIVES((a<tfpp::MockFile>().comment_here(a<std::string_view>())), tfpp::Document&)
ADDRESS(tfpp::MockFile::comment_here)
GIVES((a<tfpp::MockProvider>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::MockProvider&)
ADDRESS(tfpp::MockProvider::comment_above)
GIVES((a<tfpp::MockProvider>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::MockProvider&)
ADDRESS(tfpp::MockProvider::comment_after)
GIVES((a<tfpp::MockProvider>().comment_here(a<std::string_view>())), tfpp::MockProvider&)
ADDRESS(tfpp::MockProvider::comment_here)
GIVES((a<tfpp::MockResource>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::MockResource&)
ADDRESS(tfpp::MockResource::comment_above)
GIVES((a<tfpp::MockResource>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::MockResource&)
ADDRESS(tfpp::MockResource::comment_after)
GIVES((a<tfpp::MockResource>().comment_here(a<std::string_view>())), tfpp::MockResource&)
ADDRESS(tfpp::MockResource::comment_here)
GIVES((a<tfpp::Module>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Module&)
ADDRESS(tfpp::Module::comment_above)
GIVES((a<tfpp::Module>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Module&)
ADDRESS(tfpp::Module::comment_after)
GIVES((a<tfpp::Module>().comment_here(a<std::string_view>())), tfpp::Module&)
ADDRESS(tfpp::Module::comment_here)
GIVES((a<tfpp::Moved>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Moved&)
ADDRESS(tfpp::Moved::comment_above)
GIVES((a<tfpp::Moved>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Moved&)
ADDRESS(tfpp::Moved::comment_after)
GIVES((a<tfpp::Moved>().comment_here(a<std::string_view>())), tfpp::Moved&)
ADDRESS(tfpp::Moved::comment_here)
GIVES((a<tfpp::Object>().comment_here(a<std::string_view>())), tfpp::Object&)
ADDRESS(tfpp::Object::comment_here)
GIVES((a<tfpp::OfflineOptions&>().unknown_workspace), bool&)
GIVES((a<tfpp::OfflineOptions&>().allow_missing_files), bool&)
GIVES((a<tfpp::OfflineOptions&>().variable_files), std::vector<std::string>&)
VALID(tfpp::OfflineOptions{.schemas = a<decltype(tfpp::OfflineOptions::schemas)>(), .variables = a<decltype(tfpp::OfflineOptions::variables)>(), .target = a<decltype(tfpp::OfflineOptions::target)>(), .mocks = a<decltype(tfpp::OfflineOptions::mocks)>(), .workspace = a<decltype(tfpp::OfflineOptions::workspace)>(), .directory = a<decltype(tfpp::OfflineOptions::directory)>(), .allow_deferral = a<decltype(tfpp::OfflineOptions::allow_deferral)>(), .ignore_imports = a<decltype(tfpp::OfflineOptions::ignore_imports)>(), .unknown_workspace = a<decltype(tfpp::OfflineOptions::unknown_workspace)>(), .allow_missing_files = a<decltype(tfpp::OfflineOptions::allow_missing_files)>(), .variable_files = a<decltype(tfpp::OfflineOptions::variable_files)>()})
GIVES((a<tfpp::Output>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Output&)
ADDRESS(tfpp::Output::comment_above)
GIVES((a<tfpp::Output>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Output&)
ADDRESS(tfpp::Output::comment_after)
GIVES((a<tfpp::Output>().comment_here(a<std::string_view>())), tfpp::Output&)
ADDRESS(tfpp::Output::comment_here)
GIVES((a<tfpp::OverrideData>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::OverrideData&)
ADDRESS(tfpp::OverrideData::comment_above)
GIVES((a<tfpp::OverrideData>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::OverrideData&)
ADDRESS(tfpp::OverrideData::comment_after)
GIVES((a<tfpp::OverrideData>().comment_here(a<std::string_view>())), tfpp::OverrideData&)
ADDRESS(tfpp::OverrideData::comment_here)
GIVES((a<tfpp::OverrideEphemeral>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::OverrideEphemeral&)
ADDRESS(tfpp::OverrideEphemeral::comment_above)
GIVES((a<tfpp::OverrideEphemeral>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::OverrideEphemeral&)
ADDRESS(tfpp::OverrideEphemeral::comment_after)
GIVES((a<tfpp::OverrideEphemeral>().comment_here(a<std::string_view>())), tfpp::OverrideEphemeral&)
ADDRESS(tfpp::OverrideEphemeral::comment_here)
GIVES((a<tfpp::OverrideModule>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::OverrideModule&)
ADDRESS(tfpp::OverrideModule::comment_above)
GIVES((a<tfpp::OverrideModule>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::OverrideModule&)
ADDRESS(tfpp::OverrideModule::comment_after)
GIVES((a<tfpp::OverrideModule>().comment_here(a<std::string_view>())), tfpp::OverrideModule&)
ADDRESS(tfpp::OverrideModule::comment_here)
GIVES((a<tfpp::OverrideResource>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::OverrideResource&)
ADDRESS(tfpp::OverrideResource::comment_above)
GIVES((a<tfpp::OverrideResource>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::OverrideResource&)
ADDRESS(tfpp::OverrideResource::comment_after)
GIVES((a<tfpp::OverrideResource>().comment_here(a<std::string_view>())), tfpp::OverrideResource&)
ADDRESS(tfpp::OverrideResource::comment_here)
GIVES((a<tfpp::Project>().laid_over(a<const tfpp::PathText&>())), tfpp::Project&)
ADDRESS(tfpp::Project::laid_over)
GIVES((a<tfpp::Provider>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Provider&)
ADDRESS(tfpp::Provider::comment_above)
GIVES((a<tfpp::Provider>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Provider&)
ADDRESS(tfpp::Provider::comment_after)
GIVES((a<tfpp::Provider>().comment_here(a<std::string_view>())), tfpp::Provider&)
ADDRESS(tfpp::Provider::comment_here)
GIVES((a<tfpp::Provisioner>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Provisioner&)
ADDRESS(tfpp::Provisioner::comment_above)
GIVES((a<tfpp::Provisioner>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Provisioner&)
ADDRESS(tfpp::Provisioner::comment_after)
GIVES((a<tfpp::Provisioner>().comment_here(a<std::string_view>())), tfpp::Provisioner&)
ADDRESS(tfpp::Provisioner::comment_here)
GIVES((a<tfpp::QueryFile>().comment_here(a<std::string_view>())), tfpp::Document&)
ADDRESS(tfpp::QueryFile::comment_here)
GIVES((a<tfpp::Removed>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Removed&)
ADDRESS(tfpp::Removed::comment_above)
GIVES((a<tfpp::Removed>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Removed&)
ADDRESS(tfpp::Removed::comment_after)
GIVES((a<tfpp::Removed>().comment_here(a<std::string_view>())), tfpp::Removed&)
ADDRESS(tfpp::Removed::comment_here)
GIVES((a<tfpp::Resource>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Resource&)
ADDRESS(tfpp::Resource::comment_above)
GIVES((a<tfpp::Resource>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Resource&)
ADDRESS(tfpp::Resource::comment_after)
GIVES((a<tfpp::Resource>().comment_here(a<std::string_view>())), tfpp::Resource&)
ADDRESS(tfpp::Resource::comment_here)
GIVES((a<tfpp::ResourceChange&>().provider), std::string&)
VALID(tfpp::ResourceChange{.address = a<decltype(tfpp::ResourceChange::address)>(), .previous_address = a<decltype(tfpp::ResourceChange::previous_address)>(), .module_address = a<decltype(tfpp::ResourceChange::module_address)>(), .is_data = a<decltype(tfpp::ResourceChange::is_data)>(), .type = a<decltype(tfpp::ResourceChange::type)>(), .name = a<decltype(tfpp::ResourceChange::name)>(), .index = a<decltype(tfpp::ResourceChange::index)>(), .action = a<decltype(tfpp::ResourceChange::action)>(), .reason = a<decltype(tfpp::ResourceChange::reason)>(), .before = a<decltype(tfpp::ResourceChange::before)>(), .after = a<decltype(tfpp::ResourceChange::after)>(), .after_unknown = a<decltype(tfpp::ResourceChange::after_unknown)>(), .before_sensitive = a<decltype(tfpp::ResourceChange::before_sensitive)>(), .after_sensitive = a<decltype(tfpp::ResourceChange::after_sensitive)>(), .replace_paths = a<decltype(tfpp::ResourceChange::replace_paths)>(), .import_id = a<decltype(tfpp::ResourceChange::import_id)>(), .json = a<decltype(tfpp::ResourceChange::json)>(), .deposed = a<decltype(tfpp::ResourceChange::deposed)>(), .is_import = a<decltype(tfpp::ResourceChange::is_import)>(), .forgets_old = a<decltype(tfpp::ResourceChange::forgets_old)>(), .root = a<decltype(tfpp::ResourceChange::root)>(), .provider = a<decltype(tfpp::ResourceChange::provider)>()})
GIVES((a<tfpp::Run>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Run&)
ADDRESS(tfpp::Run::comment_above)
GIVES((a<tfpp::Run>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Run&)
ADDRESS(tfpp::Run::comment_after)
GIVES((a<tfpp::Run>().comment_here(a<std::string_view>())), tfpp::Run&)
ADDRESS(tfpp::Run::comment_here)
GIVES((a<tfpp::RunPlanOptions>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::RunPlanOptions&)
ADDRESS(tfpp::RunPlanOptions::comment_above)
GIVES((a<tfpp::RunPlanOptions>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::RunPlanOptions&)
ADDRESS(tfpp::RunPlanOptions::comment_after)
GIVES((a<tfpp::RunPlanOptions>().comment_here(a<std::string_view>())), tfpp::RunPlanOptions&)
ADDRESS(tfpp::RunPlanOptions::comment_here)
GIVES((a<tfpp::Terraform>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Terraform&)
ADDRESS(tfpp::Terraform::comment_above)
GIVES((a<tfpp::Terraform>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Terraform&)
ADDRESS(tfpp::Terraform::comment_after)
GIVES((a<tfpp::Terraform>().comment_here(a<std::string_view>())), tfpp::Terraform&)
ADDRESS(tfpp::Terraform::comment_here)
GIVES((a<tfpp::Test>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Test&)
ADDRESS(tfpp::Test::comment_above)
GIVES((a<tfpp::Test>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Test&)
ADDRESS(tfpp::Test::comment_after)
GIVES((a<tfpp::Test>().comment_here(a<std::string_view>())), tfpp::Test&)
ADDRESS(tfpp::Test::comment_here)
GIVES((a<tfpp::TestFile>().comment_here(a<std::string_view>())), tfpp::Document&)
ADDRESS(tfpp::TestFile::comment_here)
GIVES((a<tfpp::Variable>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Variable&)
ADDRESS(tfpp::Variable::comment_above)
GIVES((a<tfpp::Variable>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Variable&)
ADDRESS(tfpp::Variable::comment_after)
GIVES((a<tfpp::Variable>().comment_here(a<std::string_view>())), tfpp::Variable&)
ADDRESS(tfpp::Variable::comment_here)
GIVES((a<tfpp::VariableValues>().comment_here(a<std::string_view>())), tfpp::VariableValues&)
ADDRESS(tfpp::VariableValues::comment_here)
GIVES((a<tfpp::VariableValues>().comment_here(a<std::string_view>())), tfpp::Document&)
GIVES((a<tfpp::Variables>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Variables&)
ADDRESS(tfpp::Variables::comment_above)
GIVES((a<tfpp::Variables>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Variables&)
ADDRESS(tfpp::Variables::comment_after)
GIVES((a<tfpp::Variables>().comment_here(a<std::string_view>())), tfpp::Variables&)
ADDRESS(tfpp::Variables::comment_here)
GIVES((a<tfpp::built_in::Provider>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::built_in::Provider&)
ADDRESS(tfpp::built_in::Provider::comment_above)
GIVES((a<tfpp::built_in::Provider>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::built_in::Provider&)
ADDRESS(tfpp::built_in::Provider::comment_after)
GIVES((a<tfpp::built_in::Provider>().comment_here(a<std::string_view>())), tfpp::built_in::Provider&)
ADDRESS(tfpp::built_in::Provider::comment_here)
VALID(a<tfpp::built_in::Provider>().comment_above(a<std::string_view>(), a<std::string_view>()))
VALID(a<tfpp::built_in::Provider>().comment_after(a<std::string_view>(), a<std::string_view>()))
VALID(a<tfpp::built_in::Provider>().comment_here(a<std::string_view>()))
GIVES((a<tfpp::built_in::backend::Azurerm>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::built_in::backend::Azurerm&)
ADDRESS(tfpp::built_in::backend::Azurerm::comment_above)
GIVES((a<tfpp::built_in::backend::Azurerm>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::built_in::backend::Azurerm&)
ADDRESS(tfpp::built_in::backend::Azurerm::comment_after)
GIVES((a<tfpp::built_in::backend::Azurerm>().comment_here(a<std::string_view>())), tfpp::built_in::backend::Azurerm&)
ADDRESS(tfpp::built_in::backend::Azurerm::comment_here)
GIVES((a<tfpp::built_in::backend::Azurerm>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Azurerm>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Azurerm>().comment_here(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Consul>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::built_in::backend::Consul&)
ADDRESS(tfpp::built_in::backend::Consul::comment_above)
GIVES((a<tfpp::built_in::backend::Consul>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::built_in::backend::Consul&)
ADDRESS(tfpp::built_in::backend::Consul::comment_after)
GIVES((a<tfpp::built_in::backend::Consul>().comment_here(a<std::string_view>())), tfpp::built_in::backend::Consul&)
ADDRESS(tfpp::built_in::backend::Consul::comment_here)
GIVES((a<tfpp::built_in::backend::Consul>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Consul>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Consul>().comment_here(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Cos>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::built_in::backend::Cos&)
ADDRESS(tfpp::built_in::backend::Cos::comment_above)
GIVES((a<tfpp::built_in::backend::Cos>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::built_in::backend::Cos&)
ADDRESS(tfpp::built_in::backend::Cos::comment_after)
GIVES((a<tfpp::built_in::backend::Cos>().comment_here(a<std::string_view>())), tfpp::built_in::backend::Cos&)
ADDRESS(tfpp::built_in::backend::Cos::comment_here)
GIVES((a<tfpp::built_in::backend::Cos>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Cos>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Cos>().comment_here(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Gcs>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::built_in::backend::Gcs&)
ADDRESS(tfpp::built_in::backend::Gcs::comment_above)
GIVES((a<tfpp::built_in::backend::Gcs>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::built_in::backend::Gcs&)
ADDRESS(tfpp::built_in::backend::Gcs::comment_after)
GIVES((a<tfpp::built_in::backend::Gcs>().comment_here(a<std::string_view>())), tfpp::built_in::backend::Gcs&)
ADDRESS(tfpp::built_in::backend::Gcs::comment_here)
GIVES((a<tfpp::built_in::backend::Gcs>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Gcs>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Gcs>().comment_here(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Http>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::built_in::backend::Http&)
ADDRESS(tfpp::built_in::backend::Http::comment_above)
GIVES((a<tfpp::built_in::backend::Http>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::built_in::backend::Http&)
ADDRESS(tfpp::built_in::backend::Http::comment_after)
GIVES((a<tfpp::built_in::backend::Http>().comment_here(a<std::string_view>())), tfpp::built_in::backend::Http&)
ADDRESS(tfpp::built_in::backend::Http::comment_here)
GIVES((a<tfpp::built_in::backend::Http>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Http>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Http>().comment_here(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::built_in::backend::Kubernetes&)
ADDRESS(tfpp::built_in::backend::Kubernetes::comment_above)
GIVES((a<tfpp::built_in::backend::Kubernetes>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::built_in::backend::Kubernetes&)
ADDRESS(tfpp::built_in::backend::Kubernetes::comment_after)
GIVES((a<tfpp::built_in::backend::Kubernetes>().comment_here(a<std::string_view>())), tfpp::built_in::backend::Kubernetes&)
ADDRESS(tfpp::built_in::backend::Kubernetes::comment_here)
GIVES((a<tfpp::built_in::backend::Kubernetes>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Kubernetes>().comment_here(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Local>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::built_in::backend::Local&)
ADDRESS(tfpp::built_in::backend::Local::comment_above)
GIVES((a<tfpp::built_in::backend::Local>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::built_in::backend::Local&)
ADDRESS(tfpp::built_in::backend::Local::comment_after)
GIVES((a<tfpp::built_in::backend::Local>().comment_here(a<std::string_view>())), tfpp::built_in::backend::Local&)
ADDRESS(tfpp::built_in::backend::Local::comment_here)
GIVES((a<tfpp::built_in::backend::Local>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Local>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Local>().comment_here(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oci>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::built_in::backend::Oci&)
ADDRESS(tfpp::built_in::backend::Oci::comment_above)
GIVES((a<tfpp::built_in::backend::Oci>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::built_in::backend::Oci&)
ADDRESS(tfpp::built_in::backend::Oci::comment_after)
GIVES((a<tfpp::built_in::backend::Oci>().comment_here(a<std::string_view>())), tfpp::built_in::backend::Oci&)
ADDRESS(tfpp::built_in::backend::Oci::comment_here)
GIVES((a<tfpp::built_in::backend::Oci>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oci>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oci>().comment_here(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oss>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::built_in::backend::Oss&)
ADDRESS(tfpp::built_in::backend::Oss::comment_above)
GIVES((a<tfpp::built_in::backend::Oss>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::built_in::backend::Oss&)
ADDRESS(tfpp::built_in::backend::Oss::comment_after)
GIVES((a<tfpp::built_in::backend::Oss>().comment_here(a<std::string_view>())), tfpp::built_in::backend::Oss&)
ADDRESS(tfpp::built_in::backend::Oss::comment_here)
GIVES((a<tfpp::built_in::backend::Oss>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oss>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Oss>().comment_here(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Pg>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::built_in::backend::Pg&)
ADDRESS(tfpp::built_in::backend::Pg::comment_above)
GIVES((a<tfpp::built_in::backend::Pg>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::built_in::backend::Pg&)
ADDRESS(tfpp::built_in::backend::Pg::comment_after)
GIVES((a<tfpp::built_in::backend::Pg>().comment_here(a<std::string_view>())), tfpp::built_in::backend::Pg&)
ADDRESS(tfpp::built_in::backend::Pg::comment_here)
GIVES((a<tfpp::built_in::backend::Pg>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Pg>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Pg>().comment_here(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Remote>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::built_in::backend::Remote&)
ADDRESS(tfpp::built_in::backend::Remote::comment_above)
GIVES((a<tfpp::built_in::backend::Remote>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::built_in::backend::Remote&)
ADDRESS(tfpp::built_in::backend::Remote::comment_after)
GIVES((a<tfpp::built_in::backend::Remote>().comment_here(a<std::string_view>())), tfpp::built_in::backend::Remote&)
ADDRESS(tfpp::built_in::backend::Remote::comment_here)
GIVES((a<tfpp::built_in::backend::Remote>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Remote>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::Remote>().comment_here(a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::S3>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::built_in::backend::S3&)
ADDRESS(tfpp::built_in::backend::S3::comment_above)
GIVES((a<tfpp::built_in::backend::S3>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::built_in::backend::S3&)
ADDRESS(tfpp::built_in::backend::S3::comment_after)
GIVES((a<tfpp::built_in::backend::S3>().comment_here(a<std::string_view>())), tfpp::built_in::backend::S3&)
ADDRESS(tfpp::built_in::backend::S3::comment_here)
GIVES((a<tfpp::built_in::backend::S3>().comment_above(a<std::string_view>(), a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::S3>().comment_after(a<std::string_view>(), a<std::string_view>())), tfpp::Body&)
GIVES((a<tfpp::built_in::backend::S3>().comment_here(a<std::string_view>())), tfpp::Body&)
GIVES((tfpp::testing::exempt(a<tfpp::Plan&>(), a<std::string_view>())), std::size_t)
ADDRESS(tfpp::testing::exempt)
GIVES((a<tfpp::testing::ChangeSelector&>().provider_conditions), std::vector<tfpp::testing::Expectation>&)
GIVES((a<const tfpp::testing::ChangeSelector&>().where_provider(a<const tfpp::testing::Expectation&>())), tfpp::testing::ChangeSelector)
VALID(tfpp::testing::ChangeSelector{.action = a<decltype(tfpp::testing::ChangeSelector::action)>(), .pattern = a<decltype(tfpp::testing::ChangeSelector::pattern)>(), .selects_outputs = a<decltype(tfpp::testing::ChangeSelector::selects_outputs)>(), .attribute = a<decltype(tfpp::testing::ChangeSelector::attribute)>(), .conditions = a<decltype(tfpp::testing::ChangeSelector::conditions)>(), .provider_conditions = a<decltype(tfpp::testing::ChangeSelector::provider_conditions)>()})
VALID(pass<tfpp::testing::TerraformVerdict>({a<bool>(), a<std::string>(), a<bool>(), a<std::vector<std::string>>(), a<std::vector<std::string>>(), a<bool>()}))
GIVES((a<const tfpp::testing::TerraformVerdict&>().rejected_roots()), const std::vector<std::string>&)
ADDRESS(tfpp::testing::TerraformVerdict::rejected_roots)
GIVES((a<const tfpp::testing::TerraformVerdict&>().has_failed_download()), bool)
ADDRESS(tfpp::testing::TerraformVerdict::has_failed_download)
GIVES((tfpp::typed::Flag::designated), tfpp::typed::Flag)
GIVES((tfpp::typed::Flag::inner), tfpp::typed::Flag)
VALID(a<tfpp::List<1>>().comment_here(a<std::string_view>()))
ADDRESS(tfpp::List<1>::comment_here)
static_assert(tfpp::find_rule("undeclared-move-target") && tfpp::rules::undeclared_move_target.id == "undeclared-move-target");
static_assert(tfpp::find_rule("unread-path") && tfpp::rules::unread_path.id == "unread-path");
