// SPDX-License-Identifier: BSL-1.0
// The tfpp command-line tool: option definitions and dispatch.
#include "commands.hpp"
#include "generate/start.hpp"
#include <tfpp/version.hpp>

#include <exception>
#include <iostream>
#include <new>
#include <sstream>
#include <string>

namespace {

using namespace tfpp_command;

constexpr const char* epilogue =
    "Exit codes:\n"
    "  0  success, possibly with warnings\n"
    "  1  errors, differences or unformatted files were found, or a part was not checked\n"
    "  2  invalid usage, or the input could not be read, converted or written\n\n"
    "Terminal output is colored unless NO_COLOR is set.\n"
    "The path `-` means standard input, or standard output after -o.";

/// All commands with their options.
struct CommandLine {
  CLI::App app{"Checks, formats, converts, compares and graphs Terraform configurations.", "tfpp"};
  CheckArguments check_arguments{};
  FormatArguments format_arguments{};
  ConvertArguments convert_arguments{};
  DiffArguments diff_arguments{};
  GraphArguments graph_arguments{};
  GenerateArguments generate_arguments{};
  SchemaShowArguments schema_show_arguments{};
  SchemaDiffArguments schema_diff_arguments{};
  SchemaPackArguments schema_pack_arguments{};
  InitArguments init_arguments{};
  std::string explained = ".";
  std::string shell{};

  CommandLine() {
    app.set_version_flag("--version", "tfpp " + std::string(tfpp::version), "Show the version");
    // On Windows, CLI11 would take a path that starts with a slash for an option.
    app.allow_windows_style_options(false);
    app.require_subcommand(1);
    app.footer(epilogue);
    app.get_formatter()->column_width(34);
    add_init();
    add_check();
    CLI::App* explain = app.add_subcommand(
        "explain", "Add C++ lines to Terraform's -json output on standard input");
    explain
        ->add_option("path", explained, "Directory that Terraform ran in, with its source maps")
        // CLI11's own check does not read the name as UTF-8 on Windows.
        ->check(CLI::Validator(
            [](const std::string& path) {
              return is_directory_path(path) ? "" : "Directory does not exist: " + path;
            },
            "DIR"));
    add_fmt();
    add_conversions();
    add_diff();
    add_graph();
    add_schema();
    add_gen();
    CLI::App* completion = app.add_subcommand("completion", "Print a shell completion script");
    completion->add_option("shell", shell, "bash, zsh or fish")
        ->required()
        ->check(CLI::IsMember({"bash", "zsh", "fish"}));
    app.add_subcommand("man", "Print the manual page (view it with man -l -)");
  }

 private:
  /// Adds an option that takes one value each time that it is given.
  static CLI::Option* add_repeatable(CLI::App& command, const char* name,
                                     std::vector<std::string>& values, const char* description) {
    return command.add_option(name, values, description)->allow_extra_args(false);
  }

  static CLI::Option* add_schemas_option(CLI::App& command, std::vector<std::string>& paths) {
    return add_repeatable(
        command, "--schemas", paths,
        "Provider schemas: a JSON file, a packed file or a directory (repeatable)");
  }

  static void add_reading_target(CLI::App& command, std::string& target) {
    command.add_option("--target", target,
                       "Product and version to read for; opentofu includes .tofu files");
  }

  static void add_provider_options(CLI::App& command, SchemaSources& sources) {
    add_repeatable(command, "--provider", sources.providers,
                   "Provider to install, or to select from the schemas: hashicorp/aws, optionally "
                   "with = and a version constraint (repeatable)");
    command.add_option("--program", sources.program,
                       "Program to run instead of terraform, such as tofu");
  }

  void add_init() {
    CLI::App* init =
        app.add_subcommand("init", "Create a C++ project that generates a configuration");
    init->add_option("path", init_arguments.directory, "Directory to create it in")->required();
    add_repeatable(*init, "--env", init_arguments.environments,
                   "Environment that gets a root and a state of its own, such as dev (repeatable)");
    CLI::Option* from = init->add_option(
        "--from", init_arguments.from,
        "Directory of existing Terraform code to convert, with all its roots and modules");
    init->add_flag("--in-place", init_arguments.is_in_place,
                   "Generate the files where they are, and copy nothing")
        ->needs(from);
    add_repeatable(*init, "--only", init_arguments.only,
                   "Directory or file to convert; the others stay hand-written (repeatable)")
        ->needs(from);
    add_repeatable(*init, "--except", init_arguments.except,
                   "Directory or file to leave hand-written (repeatable)")
        ->needs(from);
    add_schemas_option(*init, init_arguments.sources.paths);
    add_provider_options(*init, init_arguments.sources);
    from->excludes("--env")->excludes("--provider");
  }

  void add_schema() {
    CLI::App* schema = app.add_subcommand("schema", "Show, compare and pack provider schemas");
    schema->require_subcommand(1);

    CLI::App* schema_show = schema->add_subcommand(
        "show", "Print a schema from --schemas or from those of the project");
    schema_show
        ->add_option("type", schema_show_arguments.address,
                     "aws_instance, data.aws_ami.filter, provider.aws, function.arn_parse, or a "
                     "pattern to list: 'aws_s3_*'")
        ->required();
    add_schemas_option(*schema_show, schema_show_arguments.schemas);
    schema_show->add_option("--depth", schema_show_arguments.depth,
                            "Levels of nesting to print (default: 3)");

    CLI::App* schema_diff =
        schema->add_subcommand("diff", "List the changes between two versions of schemas");
    schema_diff->add_option("before", schema_diff_arguments.before, "File or directory")
        ->required();
    schema_diff->add_option("after", schema_diff_arguments.after, "File or directory")->required();
    schema_diff->add_option("--used-by", schema_diff_arguments.used_by,
                            "List only changes that affect this module or file");
    schema_diff->add_flag("--breaking", schema_diff_arguments.only_breaking,
                          "List only changes that can break a configuration or a typed program");
    add_reading_target(*schema_diff, schema_diff_arguments.target);

    CLI::App* schema_pack =
        schema->add_subcommand("pack", "Save schemas in a form that opens without parsing");
    schema_pack->add_option("path", schema_pack_arguments.sources.paths,
                            "Files or directories; without these or --provider, runs Terraform in "
                            "the current directory");
    schema_pack->add_option("-o,--output", schema_pack_arguments.output,
                            "File to write (default: .tfpp-schemas)");
    add_repeatable(*schema_pack, "--provider-version", schema_pack_arguments.versions,
                   "Record a version: hashicorp/aws=6.47.0 (repeatable)");
    add_provider_options(*schema_pack, schema_pack_arguments.sources);
    schema_pack->add_option("--roots", schema_pack_arguments.roots,
                            "Directory of roots whose lock files decide the versions to install "
                            "(default: only the current directory)");
  }

  void add_generator_options(CLI::App& command) {
    tfpp_generate::Options& options = generate_arguments.options;
    command.add_option("--name", options.name, "C++ namespace, and subdirectory for the headers");
    command.add_option("-o,--output", options.output, "Include directory to write to (default: .)");
    add_schemas_option(command, options.schemas);
    command.add_option("--provider", options.provider,
                       "Provider to select from --schemas, or to install: hashicorp/aws");
    command.add_option("--version", options.version,
                       "Version constraint of the provider or module");
    command.add_option("--program", options.program,
                       "Program to run instead of terraform, such as tofu");
    command.add_option("--depfile", options.depfile, "Write a Make rule that lists the inputs");
  }

  void add_gen() {
    tfpp_generate::Options& options = generate_arguments.options;
    CLI::App* gen =
        app.add_subcommand("gen", "Generate typed C++ classes for providers or a module");
    add_generator_options(*gen);
    gen->add_option("--include", options.include,
                    "What to generate: aws_instance 'aws_s3_*' data.aws_ami (default: all)");
    add_repeatable(*gen, "--require", options.require,
                   "Constraint for one of several providers: SOURCE=CONSTRAINT (repeatable)");
    gen->add_option("--exclude", options.exclude, "What to leave out");
    gen->add_flag("--list", generate_arguments.lists,
                  "List the classes and their headers; write nothing");
    // Hidden: the first two are for tfpp_generate(), and the last is for tfpp's own headers.
    gen->add_option("--module", options.module)->group("");
    gen->add_option("--source", options.source)->group("");
    gen->add_flag("--built-in", options.is_built_in)->group("");

    CLI::App* module = gen->add_subcommand("module", "Generate a class that calls a module");
    module
        ->add_option("path", options.module,
                     "Directory, or any source address that Terraform can install")
        ->required();
    module->add_option("--source", options.source,
                       "Source address that the class writes (default: the path)");
    add_generator_options(*module);
  }

  void add_check() {
    CLI::App* check =
        app.add_subcommand("check", "Find configuration errors without running Terraform");
    check->add_option("path", check_arguments.paths,
                      "Directories or files; a file is checked as part of its module");
    check->add_option("--target", check_arguments.target,
                      "Product and version to check against: terraform:1.9, opentofu:1.8");
    check
        ->add_option("--format", check_arguments.format,
                     "text, json (like terraform validate -json), sarif or github")
        ->check(CLI::IsMember({"text", "json", "sarif", "github"}));
    CLI::Option* schemas = add_schemas_option(*check, check_arguments.schemas);
    check
        ->add_flag("--no-schemas", check_arguments.without_schemas,
                   "Ignore the module's .tfpp-schemas and the project's providers.tfpp-schemas")
        ->excludes(schemas);
    check->add_flag("--lint", check_arguments.lint, "Also warn about likely mistakes");
    add_repeatable(*check, "--disable", check_arguments.disabled, "Disable a rule (repeatable)");
    add_repeatable(*check, "--error", check_arguments.errors,
                   "Treat a rule's warnings as errors (repeatable)");
    check->add_flag("--rules", check_arguments.lists_rules,
                    "List all rules with their levels and summaries");
    check->add_flag("-r,--recursive", check_arguments.recursive,
                    "Also check subdirectories, and each called module as part of its callers");
  }

  void add_fmt() {
    CLI::App* fmt = app.add_subcommand("fmt", "Format files in place and list those that changed");
    fmt->add_option("path", format_arguments.paths,
                    "Directories or files; - formats standard input to standard output");
    fmt->add_flag("--check", format_arguments.check,
                  "Do not write; exit with 1 if any file needs formatting");
    fmt->add_flag("--diff", format_arguments.diff, "Do not write; print the changes as a diff");
    fmt->add_option("--order", format_arguments.order,
                    "For JSON: insertion (unchanged), sorted, or canonical (meta-arguments first)")
        ->check(CLI::IsMember({"insertion", "sorted", "canonical"}));
    fmt->add_option("--target", format_arguments.target,
                    "Product and version to write for: terraform:1.9, opentofu:1.8");
    fmt->add_flag("-r,--recursive", format_arguments.recursive, "Also format subdirectories");
  }

  CLI::App* add_conversion(const char* name, const char* description, const char* output) {
    CLI::App* command = app.add_subcommand(name, description);
    command->add_option("path", convert_arguments.path, "File or directory")->required();
    command->add_option("-o,--output", convert_arguments.output, output);
    command->add_option("--target", convert_arguments.target,
                        "Product and version to write for: terraform:1.9, opentofu:1.8");
    add_schemas_option(*command, convert_arguments.schemas);
    return command;
  }

  void add_conversions() {
    constexpr const char* output =
        "File to write instead of standard output, or directory for a directory";
    CLI::App* hcl = add_conversion("hcl", "Convert to native syntax", output);
    hcl->add_option("--line-width", convert_arguments.line_width,
                    "Break expressions that pass this column; 0 breaks none (default: 100)");
    hcl->add_flag("--attributes-as-blocks", convert_arguments.attributes_as_blocks,
                  "Write a list such as a security group's ingress as blocks, for scanners");
    CLI::App* json = add_conversion("json", "Convert to JSON syntax", output);
    json->add_flag("--general", convert_arguments.general,
                   "Alternate arrays and objects at every level");
    CLI::App* cpp = add_conversion("cpp", "Convert to a C++ program that generates the same files",
                                   "File to write instead of standard output");
    cpp->add_option("--classes", convert_arguments.classes,
                    "Use the typed classes that tfpp gen made with this --name; needs schemas");
    cpp->add_option("--namespace", convert_arguments.scope,
                    "Put the functions in this namespace, and leave out main");
  }

  void add_diff() {
    CLI::App* diff = app.add_subcommand("diff", "Compare two configurations, ignoring formatting");
    diff->add_option("before", diff_arguments.before, "File or directory")->required();
    diff->add_option("after", diff_arguments.after, "File or directory")->required();
    diff->add_flag("-r,--recursive", diff_arguments.recursive, "Also compare subdirectories");
    diff->add_flag("--no-comments", diff_arguments.without_comments, "Ignore comments");
    CLI::Option* const shows_sensitive =
        diff->add_flag("--show-sensitive", diff_arguments.shows_sensitive, "Show secrets too");
    diff->add_flag("--addresses-only", diff_arguments.only_addresses,
                   "Print which blocks differ, but no value or comment")
        ->excludes(shows_sensitive);
    add_schemas_option(*diff, diff_arguments.schemas);
    add_reading_target(*diff, diff_arguments.target);
  }

  void add_graph() {
    CLI::App* graph =
        app.add_subcommand("graph", "Print the reference graph in Graphviz DOT format");
    graph->footer(
        "An arrow leads from an object to one that it refers to, but not to itself\n"
        "where Terraform allows that. A block without labels appears only if it refers\n"
        "to something. If a file has errors, the graph shows what could be loaded.\n\n"
        "Nodes:\n"
        "  box         a resource, or any block not listed below\n"
        "  dashed box  a data source\n"
        "  note        a variable or an output\n"
        "  ellipse     a local value\n"
        "  folder      a module call\n"
        "  component   a provider configuration\n"
        "  red         an object that the module does not declare\n"
        "  gray        an object that may be in a file that has errors or was not read\n\n" +
        graph->get_footer());
    graph->add_option("path", graph_arguments.path, "File or directory");
    graph->add_flag("--svg", graph_arguments.svg, "Render the graph as SVG (requires Graphviz)");
    graph->add_option("-o,--output", graph_arguments.output,
                      "Write to this file instead of standard output");
    add_reading_target(*graph, graph_arguments.target);
  }
};

Exit run(CommandLine& line) {
  if (line.app.got_subcommand("init")) return init(line.init_arguments);
  if (line.app.got_subcommand("check")) return check(line.check_arguments);
  if (line.app.got_subcommand("explain")) return explain(line.explained);
  if (line.app.got_subcommand("fmt")) return format(line.format_arguments);
  if (line.app.got_subcommand("hcl")) return convert(line.convert_arguments, tfpp::Syntax::native);
  if (line.app.got_subcommand("json")) return convert(line.convert_arguments, tfpp::Syntax::json);
  if (line.app.got_subcommand("cpp")) return convert_to_cpp(line.convert_arguments);
  if (line.app.got_subcommand("diff")) return diff(line.diff_arguments);
  if (line.app.got_subcommand("graph")) return graph(line.graph_arguments);
  if (line.app.got_subcommand("gen")) return generate(line.generate_arguments);
  const CLI::App& schema = *line.app.get_subcommand("schema");
  if (schema.got_subcommand("show")) return show_schema(line.schema_show_arguments);
  if (schema.got_subcommand("diff")) return diff_schemas(line.schema_diff_arguments);
  if (schema.got_subcommand("pack")) return pack_schemas(line.schema_pack_arguments);
  std::cout << (line.app.got_subcommand("man") ? manual_page(line.app)
                                               : completion_script(line.app, line.shell));
  return Exit::clean;
}

}  // namespace

int tfpp_generate::run_main(int argc, char** argv) {
  try {
    CommandLine line;
    try {
      line.app.parse(argc, argv);
    } catch (const CLI::ParseError& error) {
      std::ostringstream message;
      const bool is_wrong = line.app.exit(error, std::cout, message) != 0;
      print_lines(std::cerr, message.str());
      return static_cast<int>(is_wrong ? Exit::failure : Exit::clean);
    }
    const Exit status = run(line);
    std::cout.flush();
    if (!std::cout) throw CommandError("cannot write the output");
    return static_cast<int>(status);
  } catch (const std::exception& error) {
    print_failure(error);
  }
  return static_cast<int>(Exit::failure);
}
