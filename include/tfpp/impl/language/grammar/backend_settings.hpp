// SPDX-License-Identifier: BSL-1.0
#pragma once

// What the settings of Terraform's backends mean. scripts/generate/backends.json has their names
// and types.

#include <tfpp/impl/language/grammar/built_ins.hpp>

#include <cstdint>
#include <string_view>

namespace tfpp::detail {

/// The data source that reads the outputs in another root's state.
inline constexpr std::string_view remote_state_type = "terraform_remote_state";

/// Its argument with the outputs that a state may lack.
inline constexpr std::string_view remote_state_defaults = "defaults";

/// Its argument with the settings of the backend.
inline constexpr std::string_view remote_state_settings = "config";
/// Its attribute with the outputs.
inline constexpr std::string_view remote_state_outputs = "outputs";

/// Returns whether a data source has the outputs of another root, as one attribute.
constexpr bool reads_root_outputs(std::string_view type) noexcept {
  return type == remote_state_type || type == "tfe_outputs";
}

/// A backend that `terraform_remote_state` can read. Names are separated by spaces.
struct BackendRow {
  std::string_view type{};
  /// The settings that a reader needs in its configuration. Others can come from the environment.
  std::string_view required{};
  /// The settings that hold secrets, at any depth.
  std::string_view credentials{};
};
inline constexpr BackendRow backend_rows[] = {
    {"azurerm", "storage_account_name container_name key",
     "access_key client_certificate client_certificate_password client_secret "
     "customer_provided_key oidc_request_token oidc_token sas_token"},
    {"consul", "path", "access_token http_auth"},
    {"cos", "bucket", "secret_id secret_key security_token"},
    {"gcs", "bucket", "access_token credentials encryption_key"},
    {"http", "address", "client_private_key_pem password"},
    {"kubernetes", "secret_suffix", "client_key password token"},
    {"local"},
    {"oci", "bucket namespace", "private_key private_key_password sse_customer_key"},
    {"oss", "bucket", "access_key secret_key security_token"},
    {"pg", "", "conn_str"},
    {"remote", "organization workspaces", "token"},
    {"s3", "bucket key", "access_key secret_key sse_customer_key token web_identity_token"},
};

/// The settings that a backend has in any recent version, and those within a setting.
struct BackendNames {
  /// A dot separates the backend from its setting.
  std::string_view type{};
  std::string_view settings{};
};
inline constexpr BackendNames backend_names[] = {
    {"azurerm",
     "access_key ado_pipeline_service_connection_id ado_service_connection_id client_certificate "
     "client_certificate_password client_certificate_path client_id client_id_file_path "
     "client_secret client_secret_file_path container_name customer_provided_key "
     "encryption_scope endpoint environment key "
     "lookup_blob_endpoint metadata_host msi_endpoint oidc_request_token oidc_request_url "
     "oidc_token oidc_token_file_path resource_group_name sas_token snapshot "
     "storage_account_name subscription_id tenant_id timeout_seconds use_aks_workload_identity "
     "use_azuread_auth use_cli use_msi use_oidc"},
    {"consul",
     "access_token address ca_file cert_file datacenter gzip http_auth key_file lock path "
     "scheme"},
    {"cos",
     "accelerate acl assume_role bucket cam_role_name domain encrypt endpoint key prefix "
     "profile region secret_id secret_key security_token shared_credentials_dir"},
    {"gcs",
     "access_token bucket credentials encryption_key impersonate_service_account "
     "impersonate_service_account_delegates kms_encryption_key prefix storage_custom_endpoint "
     "universe_domain"},
    {"http",
     "address client_ca_certificate_pem client_certificate_pem client_private_key_pem headers "
     "lock_address lock_method password retry_max retry_wait_max retry_wait_min "
     "skip_cert_verification unlock_address unlock_method update_method username"},
    {"kubernetes",
     "client_certificate client_key cluster_ca_certificate config_context "
     "config_context_auth_info config_context_cluster config_path config_paths exec host "
     "in_cluster_config insecure labels load_config_file namespace password proxy_url "
     "secret_suffix token username"},
    {"local", "path workspace_dir"},
    {"oci",
     "auth bucket config_file_profile fingerprint key kms_key_id namespace private_key "
     "private_key_password private_key_path region sse_customer_algorithm sse_customer_key "
     "sse_customer_key_sha256 tenancy_ocid user_ocid workspace_key_prefix"},
    {"oss",
     "access_key acl assume_role assume_role_policy assume_role_role_arn "
     "assume_role_session_expiration assume_role_session_name bucket ecs_role_name encrypt "
     "endpoint key prefix profile region secret_key security_token shared_credentials_file "
     "sts_endpoint tablestore_endpoint tablestore_instance_name tablestore_table"},
    {"pg",
     "conn_str index_name schema_name skip_index_creation skip_schema_creation "
     "skip_table_creation table_name"},
    {"remote", "hostname organization token workspaces"},
    {"s3",
     "access_key acl allowed_account_ids assume_role assume_role_duration_seconds "
     "assume_role_policy assume_role_policy_arns assume_role_tags "
     "assume_role_transitive_tag_keys assume_role_with_web_identity bucket custom_ca_bundle "
     "dynamodb_endpoint dynamodb_table ec2_metadata_service_endpoint "
     "ec2_metadata_service_endpoint_mode encrypt endpoint endpoints external_id "
     "forbidden_account_ids force_path_style http_proxy https_proxy iam_endpoint insecure key "
     "kms_key_id lock_tags max_retries no_proxy profile region retry_mode role_arn secret_key "
     "session_name shared_config_files shared_credentials_file shared_credentials_files "
     "skip_credentials_validation skip_metadata_api_check skip_region_validation "
     "skip_requesting_account_id skip_s3_checksum sse_customer_key state_tags sts_endpoint "
     "sts_region token use_dualstack_endpoint use_fips_endpoint use_lockfile use_path_style "
     "workspace_key_prefix"},
    {"cos.assume_role", "external_id policy role_arn session_duration session_name"},
    {"kubernetes.exec", "api_version args command env"},
    {"oss.assume_role", "policy role_arn session_expiration session_name"},
    {"remote.workspaces", "name prefix"},
    {"s3.assume_role",
     "duration external_id policy policy_arns role_arn session_name source_identity tags "
     "transitive_tag_keys"},
    {"s3.assume_role_with_web_identity",
     "duration policy policy_arns role_arn session_name web_identity_token "
     "web_identity_token_file"},
    {"s3.endpoints", "dynamodb iam s3 sso sts"},
};

/// Returns the names of the settings of a backend, or nothing if they are not known.
constexpr std::string_view settings_of_backend(std::string_view type) noexcept {
  for (const BackendNames& row : backend_names)
    if (row.type == type) return row.settings;
  return {};
}

/// Returns whether a backend is known to take `name` as an argument, and not as a block.
constexpr bool is_backend_argument(std::string_view type, std::string_view name) noexcept {
  return grammar::has_word(settings_of_backend(type), name) && !has_built_in_block(type, name);
}

/// The settings that the `s3` backend has only before `nested_role_since`.
inline constexpr std::string_view flat_role_settings =
    "assume_role_duration_seconds assume_role_policy assume_role_policy_arns assume_role_tags "
    "assume_role_transitive_tag_keys external_id role_arn session_name";

/// The backends that exist only before `removed_backends_since`.
inline constexpr std::string_view removed_backends =
    "artifactory atlas azure etcd etcdv3 manta swift";
/// The backend that keeps the state in memory, where no other root can read it.
inline constexpr std::string_view memory_backend = "inmem";

/// Returns null for an unknown backend.
constexpr const BackendRow* find_backend(std::string_view type) noexcept {
  for (const BackendRow& row : backend_rows)
    if (row.type == type) return &row;
  return nullptr;
}

/// Returns whether a version has a backend.
/// @param is_old Whether that is one before `removed_backends_since`.
constexpr bool is_backend(std::string_view type, bool is_old) noexcept {
  return type == memory_backend || find_backend(type) != nullptr ||
         (is_old && grammar::has_word(removed_backends, type));
}

/// The file in which `init` records the providers of a root.
inline constexpr std::string_view dependency_lock_file = ".terraform.lock.hcl";
/// The suffix that Terraform recommends for files for `-backend-config`.
inline constexpr std::string_view backend_file_suffix = ".tfbackend";
/// Patterns for the usual paths of files for `-backend-config`.
inline constexpr std::string_view backend_file_names =
    "*.tfbackend *.tfbackend.json *backend*.hcl *backend*.conf *backend*.config "
    "*backend*.tfvars *backend*.tfvars.json";

/// The name of a state's file if no setting gives one.
inline constexpr std::string_view default_state_file = "terraform.tfstate";
/// What the local backend appends to the path of a state for its backup.
inline constexpr std::string_view state_backup_suffix = ".backup";
/// The workspace that is selected at first.
inline constexpr std::string_view default_workspace = "default";
/// Returns whether a name needs no escapes as a segment of a URL, as that of a workspace.
constexpr bool is_workspace_name(std::string_view name) noexcept {
  return !name.empty() &&
         name.find_first_not_of(
             "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.~$&+=:@") ==
             std::string_view::npos;
}

/// What it means if a setting that locates a state is not set.
enum class Unset : std::uint8_t {
  /// It must come from `-backend-config`, so it can differ between roots.
  unknown,
  /// It comes from the environment or from a tool's own files, so it is the same for all roots.
  ambient,
  /// It has a default.
  fallback,
};

/// A setting that says where a backend keeps a state.
struct LocationSetting {
  std::string_view backend{};
  /// A dot separates nested names, and a space separates alternatives.
  std::string_view names{};
  Unset unset = Unset::unknown;
  std::string_view fallback{};
  /// The environment variable that supplies the setting.
  std::string_view variable{};
};
inline constexpr LocationSetting location_settings[] = {
    {"azurerm", "storage_account_name"},
    {"azurerm", "container_name"},
    {"azurerm", "key"},
    {"azurerm", "environment", Unset::fallback, "public", "ARM_ENVIRONMENT"},
    {"consul", "path"},
    {"consul", "address", Unset::fallback, "127.0.0.1:8500", "CONSUL_HTTP_ADDR"},
    {"consul", "datacenter", Unset::ambient},
    {"cos", "bucket"},
    {"cos", "prefix", Unset::fallback},
    {"cos", "key", Unset::fallback, default_state_file},
    {"gcs", "bucket"},
    {"gcs", "prefix", Unset::fallback},
    {"http", "address", Unset::unknown, "", "TF_HTTP_ADDRESS"},
    {"kubernetes", "secret_suffix"},
    {"kubernetes", "namespace", Unset::fallback, "default", "KUBE_NAMESPACE"},
    {"kubernetes", "host", Unset::ambient, "", "KUBE_HOST"},
    {"kubernetes", "config_context_cluster config_context", Unset::ambient, "", "KUBE_CTX"},
    {"kubernetes", "config_path config_paths", Unset::ambient, "", "KUBE_CONFIG_PATH"},
    {"local", "path", Unset::fallback, default_state_file},
    {"oci", "namespace"},
    {"oci", "bucket"},
    {"oci", "key", Unset::fallback, default_state_file},
    {"oci", "region", Unset::ambient},
    {"oss", "bucket"},
    {"oss", "prefix", Unset::fallback, "env:"},
    {"oss", "key", Unset::fallback, default_state_file},
    {"pg", "conn_str", Unset::ambient, "", "PG_CONN_STR"},
    {"pg", "schema_name", Unset::fallback, "terraform_remote_state", "PG_SCHEMA_NAME"},
    {"pg", "table_name", Unset::fallback, "states", "PG_TABLE_NAME"},
    {"remote", "hostname", Unset::fallback, "app.terraform.io", "TF_CLOUD_HOSTNAME"},
    {"remote", "organization", Unset::ambient, "", "TF_CLOUD_ORGANIZATION"},
    {"remote", "workspaces.name workspaces.prefix"},
    {"s3", "bucket"},
    {"s3", "key"},
    {"s3", "endpoints.s3 endpoint", Unset::fallback, "", "AWS_ENDPOINT_URL_S3"},
    {"s3", "region", Unset::ambient, "", "AWS_REGION"},
};

/// Where the local backend keeps the other workspaces, each in a directory of its name.
inline constexpr LocationSetting local_workspaces{"local", "workspace_dir", Unset::fallback,
                                                  "terraform.tfstate.d"};
/// What the S3 backend puts before the key of the other workspaces.
inline constexpr LocationSetting s3_workspaces{"s3", "workspace_key_prefix", Unset::fallback,
                                               "env:"};
/// How a workspace other than the default one changes a setting that locates a state.
struct WorkspaceAffix {
  std::string_view backend{};
  std::string_view setting{};
  /// What stands between the setting and the name of the workspace, which follows it.
  std::string_view separator{};
  /// If set, this setting and the name come first instead.
  const LocationSetting* start = nullptr;
};
inline constexpr WorkspaceAffix workspace_affixes[] = {
    {"azurerm", "key", "env:"}, {"consul", "path", "-env:"},        {"cos", "prefix", "/"},
    {"oss", "prefix", "/"},     {"s3", "key", "/", &s3_workspaces},
};
/// The setting to which the remote backend appends the selected workspace.
inline constexpr std::string_view workspace_prefix_setting = "workspaces.prefix";
/// The setting of `cloud` that says which workspaces can be selected.
inline constexpr std::string_view workspace_tags_setting = "workspaces.tags";

/// Returns whether a backend joins its last two location settings to one path.
constexpr bool joins_prefix_and_key(std::string_view backend) noexcept {
  return backend == "cos" || backend == "oss";
}

/// Returns whether `host` is one of the endpoints that all serve the same buckets.
constexpr bool is_usual_endpoint(std::string_view backend, std::string_view host) noexcept {
  return backend == "s3" &&
         (host.ends_with(".amazonaws.com") || host.ends_with(".amazonaws.com.cn"));
}

/// Returns the same text for the regions of AWS that share their buckets.
constexpr std::string_view partition_of(std::string_view region) noexcept {
  for (const std::string_view start :
       {"cn-", "eu-isoe-", "eusc-", "us-gov-", "us-iso-", "us-isob-", "us-isof-"})
    if (region.starts_with(start)) return start;
  return {};
}

/// How a setting that locates a state is read, which decides when two values are equal.
enum class LocationForm : std::uint8_t { exact, any_case, object_path, url, postgres_connection };

/// Returns the form of a backend's setting.
constexpr LocationForm location_form(std::string_view backend, std::string_view setting) noexcept {
  if (setting == "conn_str") return LocationForm::postgres_connection;
  if (setting.starts_with("endpoint") || grammar::has_word("address host hostname", setting))
    return LocationForm::url;
  if (backend == "remote" || setting == "environment") return LocationForm::any_case;
  if (backend != "local" &&
      (setting.starts_with("prefix") || grammar::has_word("key path", setting)))
    return LocationForm::object_path;
  return LocationForm::exact;
}

/// Returns whether a setting takes either a secret or the path of a file that holds it.
constexpr bool takes_secret_or_path(std::string_view backend, std::string_view setting) noexcept {
  return backend == "gcs" && grammar::has_word("credentials encryption_key", setting);
}

/// Returns whether the value of a backend's setting is a local path.
constexpr bool names_file(std::string_view backend, std::string_view setting) noexcept {
  if (backend == "local") return setting == "path" || setting == "workspace_dir";
  for (const std::string_view suffix : {"_file", "_files", "_path", "_paths", "_dir", "_bundle"})
    if (setting.ends_with(suffix)) return setting != "load_config_file";
  return takes_secret_or_path(backend, setting);
}

/// Returns whether the text `value` of a backend's setting is a secret.
constexpr bool is_credential(std::string_view backend, std::string_view setting,
                             std::string_view value) noexcept {
  const BackendRow* const row = find_backend(backend);
  if (row == nullptr || !grammar::has_word(row->credentials, setting)) return false;
  if (!takes_secret_or_path(backend, setting)) return true;
  // A key is JSON or Base64. Only the latter can have a slash, and then it is long.
  constexpr auto none = std::string_view::npos;
  if (value.find_first_of("{\n") != none) return true;
  return value.find('.') == none && (value.find('/') == none || value.size() >= 43);
}

/// Returns whether `terraform_remote_state` takes a backend's nested block as a list of
/// objects, and not as one object.
constexpr bool is_block_list(std::string_view backend, std::string_view setting,
                             grammar::Target target) noexcept {
  if (!has_built_in_block(backend, setting) || backend == "remote") return false;
  return backend != "kubernetes" ||
         !grammar::available(grammar::Since{{1, 10}, grammar::never}, target);
}

}  // namespace tfpp::detail
