// SPDX-License-Identifier: BSL-1.0
#include "inputs.hpp"

#include <tfpp/blocks/module.hpp>
#include <tfpp/blocks/terraform.hpp>
#include <tfpp/impl/base/read_file.hpp>
#include <tfpp/impl/language/syntax/version_constraint.hpp>
#include <tfpp/impl/language/syntax/version_matching.hpp>
#include <tfpp/load_directory.hpp>
#include <tfpp/temporary_directory.hpp>
#include <tfpp/write_hcl.hpp>

#ifndef _WIN32
#include <tfpp/api/tools/terraform/working_directory.hpp>
#include <tfpp/impl/tools/terraform/environment.hpp>
#include <tfpp/impl/tools/terraform/text_output.hpp>
#endif

#include <boost/json/parse.hpp>

#include <algorithm>
#include <filesystem>
#include <initializer_list>
#include <string_view>

namespace tfpp_generate {

namespace {

namespace fs = std::filesystem;
using tfpp::detail::fail;

/// Unlike `fail`, keeps the lines of a `report`.
[[noreturn]] void fail_with_report(std::initializer_list<std::string_view> what,
                                   const std::string& report) {
  throw tfpp::Error(tfpp::detail::text::printable(tfpp::detail::joined(what)) + ":\n" + report);
}

std::string escaped_for_make(std::string_view path) {
  std::string out;
  for (const char c : path) {
    if (c == ' ' || c == '#') out += '\\';
    out.append(c == '$' ? 2 : 1, c);
  }
  return out;
}

}  // namespace

#ifdef _WIN32

std::string schema_commands(const std::string& program) {
  return tfpp::detail::joined({"\n\n  ", program, " init -backend=false\n  cmd /c \"", program,
                               " providers schema -json > schemas.json\"\n\n"});
}

namespace {

[[noreturn]] void fail_without_schemas(const std::string& program, const std::string& where) {
  fail_with_report({"tfpp cannot run ", program, " on Windows; make the schemas by hand"},
                   where + schema_commands(program) +
                       "Then pass that file: as --schemas, as the path of `tfpp schema pack`, "
                       "or as SCHEMA of tfpp_generate.");
}

fs::path installed_module(const Options& options, const fs::path& /*scratch*/) {
  fail({options.module, " is not a directory, and tfpp cannot run ", options.program,
        " on Windows to install it; call the module in a configuration, run `", options.program,
        " get` there, and pass its directory in .terraform/modules, with --source (SOURCE in "
        "CMake) for its address"});
}

}  // namespace

std::string default_program() { return "terraform"; }

tfpp::Schemas installed_providers(const std::string& program,
                                  const std::vector<WantedProvider>& providers) {
  tfpp::Terraform settings;
  for (const WantedProvider& each : providers)
    settings.required_provider("wanted" + std::to_string(&each - providers.data()),
                               {each.source, each.version});
  fail_without_schemas(program, "Save this as main.tf in an empty directory:\n\n" +
                                    tfpp::to_hcl(tfpp::Document().add(settings)) +
                                    "\nIn that directory, run:");
}

tfpp::Schemas providers_in_use(const std::string& program) {
  fail_without_schemas(program, "In this directory, run:");
}

#else

namespace {

/// Downloads a module into `scratch` and returns its directory.
fs::path installed_module(const Options& options, const fs::path& scratch) {
  tfpp::Module call = tfpp::Module("wanted").source(options.module);
  if (!options.version.empty()) call.version(options.version);
  tfpp::Document().add(call).save((scratch / "main.tf.json").string());
  const tfpp::CommandOutput output = tfpp::detail::Access::run_with_scratch(
      tfpp::TerraformProgram(options.program), std::vector<std::string>{"get", "-no-color"},
      scratch, tfpp::detail::for_scratch_directory({}), std::vector{scratch});
  if (output.status == 0) {
    int error = 0;
    const boost::json::value manifest = boost::json::parse(
        tfpp::detail::read_file((scratch / ".terraform/modules/modules.json").string(), error));
    for (const boost::json::value& entry : manifest.at("Modules").as_array())
      if (entry.at("Key") == "wanted") return scratch / entry.at("Dir").as_string().c_str();
  }
  // Newer versions of Terraform install the module, and then fail because the call sets no input.
  // They write no manifest, but they have said where the module is.
  constexpr std::string_view installed = "- wanted in ";
  if (const std::size_t line = output.out.find(installed); line != std::string::npos) {
    const std::size_t start = line + installed.size();
    return scratch / output.out.substr(start, output.out.find_first_of("\r\n", start) - start);
  }
  fail_with_report({options.module, " is not a directory, and ", options.program,
                    " cannot install it as a module"},
                   tfpp::detail::printable_output(output.err));
}

}  // namespace

std::string default_program() {
  using tfpp::detail::find_on_path;
  return find_on_path("terraform").empty() && !find_on_path("tofu").empty() ? "tofu" : "terraform";
}

tfpp::Schemas installed_providers(const std::string& program,
                                  const std::vector<WantedProvider>& providers) {
  const tfpp::TemporaryDirectory scratch;
  auto directory = tfpp::detail::Access::make<tfpp::WorkingDirectory>(
      tfpp::TerraformProgram(program), scratch, "");
  tfpp::Terraform settings;
  std::string sources;
  for (const WantedProvider& each : providers) {
    settings.required_provider("wanted" + std::to_string(&each - providers.data()),
                               {each.source, each.version});
    sources.append(sources.empty() ? "" : " and ").append(each.source);
  }
  directory.save("main.tf.json", tfpp::Document().add(settings));
  if (const tfpp::InitResult result = directory.init({.backend = false}); !result)
    fail_with_report({program, " cannot install the provider ", sources},
                     result.diagnostics.text());
  return directory.schemas();
}

tfpp::Schemas providers_in_use(const std::string& program) {
  return tfpp::WorkingDirectory(tfpp::TerraformProgram(program), ".").schemas();
}

#endif

std::vector<WantedProvider> wanted_providers(const std::vector<std::string>& entries) {
  std::vector<WantedProvider> all;
  for (const std::string& entry : entries) {
    const std::size_t sign = entry.find('=');
    const WantedProvider one{entry.substr(0, sign),
                             sign == std::string::npos ? "" : entry.substr(sign + 1)};
    if (one.source.empty() || one.source.find_first_of("@ ~><,") != std::string::npos ||
        (sign != std::string::npos && !tfpp::detail::is_version_constraint(one.version)))
      fail({"expected SOURCE or SOURCE=CONSTRAINT, such as 'hashicorp/aws=~> 6.0', but found ",
            entry});
    if (std::ranges::count(all, one.source, &WantedProvider::source) != 0)
      fail({"the provider ", one.source, " is named twice; keep one"});
    all.push_back(one);
  }
  return all;
}

const tfpp::ProviderSchema& provider_in(const tfpp::Schemas& schemas,
                                        const WantedProvider& wanted) {
  const std::string& source = wanted.source;
  if (const tfpp::ProviderSchema* provider = schemas.find_provider(source)) {
    if (wanted.version.empty() || provider->version().empty() ||
        tfpp::detail::satisfies(provider->version(), wanted.version))
      return *provider;
    fail({"the schemas are of ", source, " ", provider->version(), ", which is not ",
          wanted.version, "; refresh the schemas, or change the constraint"});
  }
  std::string found;
  for (const tfpp::ProviderSchema& each : schemas.providers())
    found.append(found.empty() ? "; they contain " : ", ").append(each.source());
  fail({"the schemas do not contain the provider ", source, found,
        "; check the name, or refresh the schemas"});
}

/// A directory is a dependency too, because it changes when a file is added or removed.
void Inputs::note_read(const std::string& path) {
  read_.push_back(tfpp::PathText(fs::absolute(filesystem_path(path)).lexically_normal()));
  if (!fs::is_directory(filesystem_path(path))) return;
  for (const fs::directory_entry& entry : fs::directory_iterator(filesystem_path(read_.back())))
    if (entry.is_regular_file()) read_.push_back(tfpp::PathText(entry.path()));
  std::ranges::sort(read_);
}

tfpp::Schemas Inputs::schemas() {
  tfpp::Schemas all;
  for (const std::string& path : options_.schemas) {
    const tfpp::LoadedSchemas loaded = tfpp::load_schemas(path);
    if (!loaded)
      fail_with_report({"cannot load the schemas from ", path}, loaded.diagnostics().text());
    all.add(loaded.partial());
    note_read(path);
  }
  if (options_.provider.empty()) return all;
  // Together with a module, the version is the module's.
  const WantedProvider wanted{options_.provider, options_.module.empty() ? options_.version : ""};
  if (options_.schemas.empty()) all = installed_providers(options_.program, {wanted});
  return tfpp::Schemas().add(provider_in(all, {wanted.source}));
}

tfpp::detail::ModuleInterface Inputs::module() {
  const std::string& name = options_.module;
  const tfpp::Schemas known = schemas();
  const tfpp::TemporaryDirectory scratch;
  const bool is_local = fs::is_directory(filesystem_path(name)) || name.starts_with('.') ||
                        filesystem_path(name).has_root_path();
  const tfpp::LoadedDirectory loaded = tfpp::load_directory(
      is_local ? name : installed_module(options_, scratch.path()).string(), {.schemas = &known});
  if (!loaded) fail_with_report({"cannot read the module ", name}, loaded.diagnostics().text());
  if (loaded.files().empty()) fail({name, " contains no configuration files"});
  if (is_local) note_read(name);
  return tfpp::detail::interface_of(loaded);
}

std::string Inputs::make_rule(const std::string& target) const {
  std::string rule = escaped_for_make(target) + ':';
  for (const std::string& path : read_) rule.append(" \\\n  ").append(escaped_for_make(path));
  // CMake drops a rule without prerequisites, and Ninja then runs the command in every build.
  if (read_.empty()) rule.append(" ").append(escaped_for_make(options_.depfile));
  return rule + '\n';
}

}  // namespace tfpp_generate
