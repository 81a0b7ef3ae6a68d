// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/grammar.hpp>
#include <tfpp/impl/base/text/identifier.hpp>

#include <cstddef>
#include <string>
#include <string_view>

/// Guesses which arguments are sensitive, for blocks whose schemas are missing or cannot say.
namespace tfpp::detail {

/// The sensitive arguments of the types that start with `prefix`, at any depth.
struct SensitiveNames {
  std::string_view prefix;
  std::string_view names;
};

/// Common arguments that a provider's schema marks as sensitive, and that `names_credential`
/// misses.
inline constexpr SensitiveNames usually_sensitive[] = {
    {"aws_api_gateway_api_key", "value"},
    {"aws_appconfig_", "content"},
    {"aws_cloudwatch_event_connection", "value"},
    {"aws_dms_", "certificate_pem certificate_wallet security_db_encryption"},
    {"aws_glue_connection", "athena_properties authorization_code connection_properties"},
    {"aws_kms_", "key_material_base64"},
    {"aws_mwaa_environment", "airflow_configuration_options"},
    {"aws_pinpoint_", "certificate service_json token_key"},
    {"aws_sns_platform_application", "platform_credential platform_principal"},
    {"aws_ssm_maintenance_window_task", "input payload"},
    {"aws_transfer_", "host_key host_key_body host_key_body_wo"},
    {"azurerm_",
     "application_insights_key application_key authorization_key custom_data instrumentation_key "
     "pfx_blob pfx_certificate primary_key protected_settings sas_key sas_uri sas_url "
     "secondary_key secret_values secure_environment_variables secure_value "
     "service_principal_key shared_access_policy_key "
     "ssh_private_key_base64 storage_account_url storage_container_sas_key storage_key "
     "workspace_key"},
    {"azurerm_api_management", "certificate data encoded_certificate"},
    {"azurerm_api_management_named_value", "value"},
    {"azurerm_application_gateway", "data"},
    {"azurerm_automation_", "base64 uri"},
    {"azurerm_eventgrid_", "value"},
    {"azurerm_key_vault_certificate", "contents"},
    {"cloudflare_", "custom_key destination_conf key_base64 key_jwk ownership_challenge psk"},
    {"cloudflare_pages_project", "value"},
    {"cloudflare_worker", "text"},
    {"github", "pem_file"},
    {"github_organization_webhook", "url"},
    {"github_repository_webhook", "url"},
    {"google_",
     "disk_encryption_key_raw disk_encryption_key_rsa key_value parameter_data raw_key "
     "rsa_encrypted_key service_key"},
    {"google_storage_bucket_object", "content"},
    {"kubernetes_secret", "binary_data binary_data_wo data data_wo"},
    {"local_sensitive_file", "content content_base64"},
};

/// Returns whether the first label of a block is a type that a provider defines.
inline bool has_provider_type(const BlockView& block) {
  return block.row() == grammar::resource_block || block.row() == grammar::data_block ||
         block.row() == grammar::ephemeral_block;
}

/// Returns whether a block's type has the word `secret`, as `vault_generic_secret` does.
inline bool may_store_secret(const BlockView& block) {
  return has_provider_type(block) && block.label(0).contains("secret");
}

/// Returns whether the literals in an argument of such a block are shown.
inline bool is_public_in_secret(std::string_view name) {
  return name.ends_with("name") || name.ends_with("_arn") || name.contains("policy") ||
         grammar::has_word("count depends_on labels lifecycle name_prefix policies provider tags",
                           name);
}

/// Returns whether an argument of such a block usually names or describes the secret. Other blocks
/// often share its value, as in `description = local.purpose`.
inline bool describes_secret(std::string_view type, std::string_view name) {
  // The ID of an AppRole secret in Vault is the credential itself.
  if (name == "secret_id" && type.ends_with(name)) return false;
  return grammar::has_word("arns backend days id ids ttl type version",
                           name.substr(name.rfind('_') + 1)) ||
         grammar::has_word(
             "annotations description environment location member members metadata mount "
             "namespace path project region replica replication repository role",
             name);
}

/// Returns whether a text has `kind: Secret`, in YAML, JSON or HCL.
inline bool spells_secret_kind(std::string_view text) {
  constexpr std::string_view kind = "Secret";
  for (std::size_t at = 0; (at = text.find(kind, at)) != std::string_view::npos;
       at += kind.size()) {
    const std::string_view before = text.substr(0, at);
    const std::string_view key = before.substr(0, before.find_last_not_of(" :='\"\\") + 1);
    if (key.ends_with("kind") && text::identifier_end(text, at) == at + kind.size()) return true;
  }
  return false;
}

inline bool spells_secret_kind(const ValueReader& value) {
  return value.exists() && (node_of(value).is_text() || node_of(value).is_expression()) &&
         spells_secret_kind(node_of(value).text());
}

/// Returns whether a text is a Kubernetes secret, and does not only refer to one.
inline bool spells_secret_with_data(std::string_view text) {
  bool has_data = false;
  for (const std::string_view key : {"data:", "data\"", "stringData"})
    has_data = has_data || text.contains(key);
  return has_data && spells_secret_kind(text);
}

inline bool is_text_among(const ValueReader& value, std::string_view words) {
  return value.exists() && node_of(value).is_text() &&
         grammar::has_word(words, node_of(value).text());
}

/// Returns the names of a block's arguments that its schema would probably call sensitive, with
/// spaces between them.
inline std::string usually_sensitive_names(const BlockView& block) {
  std::string names;
  const ValueReader type = block.argument("type");
  // A computed type may be `SecureString` too.
  const bool may_be_secure =
      block.label(0) == "aws_ssm_parameter" && !is_text_among(type, "String StringList");
  if (may_be_secure || is_text_among(type, "SecureString")) names = "value value_wo ";
  if (!has_provider_type(block) && block.row() != grammar::provider_block) return names;
  if (spells_secret_kind(block.argument("manifest")) ||
      spells_secret_kind(block.argument("yaml_body")))
    names += "manifest yaml_body ";
  for (const std::string_view flag : {"masked", "secret", "secured", "sensitive"})
    if (block.argument(flag).try_as<bool>() == true) names += "value ";
  for (const SensitiveNames& entry : usually_sensitive)
    if (block.label(0).starts_with(entry.prefix)) (names += entry.names) += ' ';
  return names;
}

}  // namespace tfpp::detail
