// SPDX-License-Identifier: BSL-1.0
// Generates the completion scripts and the manual page from the option definitions.
#include "commands.hpp"
#include <tfpp/version.hpp>

#include <cctype>

namespace tfpp_command {

namespace {

/// Returns an option's names (`-r`, `--recursive`). A positional argument has no names.
std::vector<std::string> names_of(const CLI::Option& option) {
  std::vector<std::string> out;
  for (const std::string& name : option.get_snames()) out.push_back("-" + name);
  for (const std::string& name : option.get_lnames()) out.push_back("--" + name);
  return out;
}

bool is_shown(const CLI::Option* option) { return !option->get_group().empty(); }

bool takes_value(const CLI::Option& option) { return option.get_items_expected_max() > 0; }

std::vector<const CLI::App*> commands_of(const CLI::App& app) {
  return app.get_subcommands([](const CLI::App*) { return true; });
}

/// Returns the commands that can be run, replacing a group such as `schema` with its members.
std::vector<const CLI::App*> runnable_commands(const CLI::App& app) {
  std::vector<const CLI::App*> out;
  for (const CLI::App* command : commands_of(app)) {
    const std::vector<const CLI::App*> members = commands_of(*command);
    if (command->get_require_subcommand_min() == 0) out.push_back(command);
    out.insert(out.end(), members.begin(), members.end());
  }
  return out;
}

/// Returns a name such as `tfpp schema show`.
std::string full_name(const CLI::App& command) {
  const CLI::App* parent = command.get_parent();
  return parent == nullptr ? command.get_name() : full_name(*parent) + ' ' + command.get_name();
}

/// Returns the options to complete. A group offers those of all its members.
std::vector<const CLI::Option*> options_of(const CLI::App& command) {
  std::vector<const CLI::Option*> out = command.get_options(is_shown);
  if (command.get_parent() == nullptr) return out;
  for (const CLI::App* member : commands_of(command)) {
    for (const CLI::Option* option : member->get_options(is_shown))
      if (command.get_option_no_throw(option->get_name()) == nullptr) out.push_back(option);
  }
  return out;
}

std::string joined_names(const CLI::App& app) {
  std::string out;
  for (const CLI::Option* option : options_of(app)) {
    for (const std::string& name : names_of(*option)) (out += out.empty() ? "" : " ") += name;
  }
  return out;
}

std::string joined_commands(const CLI::App& app) {
  std::string out;
  for (const CLI::App* command : commands_of(app))
    (out += out.empty() ? "" : " ") += command->get_name();
  return out;
}

std::string bash_script(const CLI::App& app) {
  std::string out =
      "# bash completion for tfpp\n"
      "_tfpp() {\n"
      "  local word=${COMP_WORDS[COMP_CWORD]} words= members=\n"
      "  case ${COMP_WORDS[1]} in\n";
  for (const CLI::App* command : commands_of(app)) {
    out += "    " + command->get_name() + ") words='" + joined_names(*command) + "' members='" +
           joined_commands(*command) + "' ;;\n";
  }
  out +=
      "  esac\n"
      "  if ((COMP_CWORD == 1)); then\n"
      "    words='" +
      joined_commands(app) + " " + joined_names(app) +
      "'\n"
      "  elif ((COMP_CWORD == 2)) && [[ $members && $word != -* ]]; then\n"
      "    words=$members\n"
      "  elif [[ $word != -* ]]; then\n"
      "    mapfile -t COMPREPLY < <(compgen -f -- \"$word\")\n"
      "    return\n"
      "  fi\n"
      "  mapfile -t COMPREPLY < <(compgen -W \"$words\" -- \"$word\")\n"
      "}\n"
      "complete -o filenames -F _tfpp tfpp\n";
  return out;
}

/// Wraps `text` in single quotes for zsh and fish.
std::string shell_quoted(std::string_view text) {
  std::string out = "'";
  for (const char c : text) {
    if (c == '\'') {
      out += "'\\''";
    } else {
      out += c;
    }
  }
  return out += '\'';
}

std::string zsh_script(const CLI::App& app) {
  std::string out = "#compdef tfpp\n_tfpp() {\n  if ((CURRENT == 2)); then\n    local commands=(\n";
  for (const CLI::App* command : commands_of(app))
    out += "      " + shell_quoted(command->get_name() + ":" + command->get_description()) + "\n";
  out += "    )\n    _describe command commands\n    return\n  fi\n  case ${words[2]} in\n";
  for (const CLI::App* command : commands_of(app)) {
    out += "    " + command->get_name() + ") _arguments";
    for (const CLI::Option* option : options_of(*command)) {
      for (const std::string& name : names_of(*option)) {
        std::string what;
        for (const char c : option->get_description()) {
          if (c == '[' || c == ']' || c == ':') what += '\\';
          what += c;
        }
        out +=
            ' ' + shell_quoted(name + "[" + what + "]" + (takes_value(*option) ? ":value:" : ""));
      }
    }
    if (!commands_of(*command).empty()) out += " '2:command:(" + joined_commands(*command) + ")'";
    out += " '*:file:_files' ;;\n";
  }
  return out += "  esac\n}\n_tfpp \"$@\"\n";
}

std::string fish_script(const CLI::App& app) {
  std::string out;
  for (const CLI::App* command : commands_of(app)) {
    const std::string& name = command->get_name();
    out += "complete -c tfpp -f -n __fish_use_subcommand -a " + name + " -d " +
           shell_quoted(command->get_description()) + "\n";
    if (!commands_of(*command).empty())
      out += "complete -c tfpp -n '__fish_seen_subcommand_from " + name + "' -a '" +
             joined_commands(*command) + "'\n";
    for (const CLI::Option* option : options_of(*command)) {
      if (names_of(*option).empty()) continue;
      out += "complete -c tfpp -n '__fish_seen_subcommand_from " + name + "'";
      for (const std::string& letter : option->get_snames()) out += " -s " + letter;
      for (const std::string& word : option->get_lnames()) out += " -l " + word;
      out += (takes_value(*option) ? " -r" : "") + std::string(" -d ") +
             shell_quoted(option->get_description()) + "\n";
    }
  }
  return out;
}

/// Escapes `text` for troff.
std::string troff(std::string_view text) {
  std::string out;
  for (const char c : text) {
    const bool is_line_start = out.empty() || out.back() == '\n';
    if (is_line_start && (c == '.' || c == '\'')) out += "\\&";
    if (c == '\\' || c == '-') out += '\\';
    out += c;
  }
  return out;
}

/// Returns a positional argument as a synopsis shows it: `path`, `[path]` or `[path ...]`.
std::string operand(const CLI::Option& option) {
  std::string out = "\\fI" + troff(option.get_name()) + "\\fR";
  if (option.get_items_expected_max() > 1) out += " ...";
  if (option.get_required()) return out;
  return std::string("[").append(out).append("]");
}

std::string option_entry(const CLI::Option& option) {
  std::string out = ".TP\n";
  const std::vector<std::string> names = names_of(option);
  if (names.empty()) {
    out += "\\fI" + troff(option.get_name()) + "\\fR";
  } else {
    for (std::size_t i = 0; i < names.size(); ++i)
      out += (i == 0 ? "\\fB" : ", \\fB") + troff(names[i]) + "\\fR";
    if (takes_value(option)) out += " \\fIvalue\\fR";
  }
  return out + "\n" + troff(option.get_description()) + ".\n";
}

}  // namespace

std::string completion_script(const CLI::App& app, std::string_view shell) {
  if (shell == "zsh") return zsh_script(app);
  return shell == "fish" ? fish_script(app) : bash_script(app);
}

std::string manual_page(const CLI::App& app) {
  std::string out =
      ".TH TFPP 1 \"\" \"tfpp " + std::string(tfpp::version) + "\" \"User Commands\"\n";
  out += ".SH NAME\ntfpp \\- " + troff(app.get_description()) + "\n";
  out += ".SH SYNOPSIS\n";
  for (const CLI::App* command : runnable_commands(app)) {
    out += "\\fB" + troff(full_name(*command)) + "\\fR";
    for (const CLI::Option* option : command->get_options(is_shown)) {
      if (names_of(*option).empty()) (out += ' ') += operand(*option);
    }
    out += " [\\fIoption\\fR ...]\n.br\n";
  }
  out += ".SH COMMANDS\n";
  for (const CLI::App* command : runnable_commands(app)) {
    out += ".SS \"" + full_name(*command) + "\"\n" + troff(command->get_description()) + ".\n";
    for (const CLI::Option* option : command->get_options(is_shown)) out += option_entry(*option);
  }
  out += ".SH \"EXIT CODES, COLORS, STANDARD INPUT\"\n.nf\n" + troff(app.get_footer()) + "\n.fi\n";
  return out;
}

}  // namespace tfpp_command
