package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.hcl.Block;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Addresses and credentials that a cloud assigns to a cluster, database or identity. A plan takes them from the existing
 * resource, or leaves them unknown, so an argument such as a version or a size cannot point them elsewhere.
 */
final class AssignedAttributes {
    private static final Set<String> GOOGLE = Set.of(
            "google_container_cluster", "google_sql_database_instance", "google_project", "google_service_account");

    /** Resource types by the source of their provider. */
    private static final Map<String, Set<String>> TYPES = Map.of(
            "hashicorp/aws",
            Set.of(
                    "aws_eks_cluster",
                    "aws_db_instance",
                    "aws_rds_cluster",
                    "aws_redshift_cluster",
                    "aws_docdb_cluster",
                    "aws_opensearch_domain",
                    "aws_elasticsearch_domain",
                    "aws_msk_cluster",
                    "aws_grafana_workspace",
                    "aws_lb",
                    "aws_iam_role"),
            "hashicorp/google",
            GOOGLE,
            "hashicorp/google-beta",
            GOOGLE,
            "hashicorp/azurerm",
            Set.of(
                    "azurerm_kubernetes_cluster",
                    "azurerm_postgresql_flexible_server",
                    "azurerm_mysql_flexible_server",
                    "azurerm_databricks_workspace"),
            "digitalocean/digitalocean",
            Set.of("digitalocean_kubernetes_cluster", "digitalocean_database_cluster"));

    /** Arguments that say which resource it is. */
    private static final Pattern IDENTITY =
            Pattern.compile("(name|identifier|cluster_identifier|dns)(_prefix)?|(cluster|domain|resource_group)_name"
                    + "|region|location|zone|project|project_id|account_id|path|port");

    private static final Pattern ASSIGNED = Pattern.compile(
            "id|arn|email|endpoint|address|host|fqdn|dns_name|workspace_url|connection_name"
                    + "|(public|private)_ip_address|bootstrap_brokers.*|certificate_authority|identity|master_auth"
                    + "|kube(_admin)?_config|(master_)?(username|password)|administrator_(login|password)|(db|database)_name");

    private static final Pattern ADDRESS = Pattern.compile(
            "(.*_)?(endpoints?|address|host|hostname|fqdn|dns_name|url|uri|port)|instances|cache_nodes");

    /** Arguments that resize, upgrade or label a resource. */
    private static final Pattern SIZE = Pattern.compile(
            "(.*_)?(instance_(type|class|count)|node_(type|count)|machine_type|size(_gb)?|capacity|engine_version|maintenance_window)"
                    + "|allocated_storage|sku(_name)?|tier|tags|labels|description");

    private AssignedAttributes() {}

    /** For the address of any other resource of these clouds: all arguments except its size. */
    static Optional<SymbolicValue> withoutSize(
            String source, Block resource, String attribute, SymbolicValue configured) {
        if (!TYPES.containsKey(source)
                || !ADDRESS.matcher(attribute).matches()
                || resource.body().attributes().stream().anyMatch(it -> FileReads.reads(resource, it))) {
            return Optional.empty();
        }
        Map<String, SymbolicValue> deciding = new HashMap<>(configured.members());
        deciding.keySet().removeIf(SIZE.asMatchPredicate());
        return Optional.of(SymbolicValue.object(deciding));
    }

    /** The arguments that decide an attribute; empty if any argument may. */
    static Optional<SymbolicValue> arguments(
            String source, Block resource, String attribute, SymbolicValue configured) {
        if (!TYPES.getOrDefault(source, Set.of()).contains(resource.label(0))
                || !(ASSIGNED.matcher(attribute).matches()
                        || IDENTITY.matcher(attribute).matches())) {
            return Optional.empty();
        }
        Map<String, SymbolicValue> deciding = new HashMap<>(configured.members());
        deciding.keySet()
                .removeIf(name -> !name.equals(attribute)
                        && !name.equals("dynamic " + attribute)
                        && !IDENTITY.matcher(name).matches());
        return Optional.of(SymbolicValue.object(deciding));
    }
}
