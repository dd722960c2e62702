package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.eval.UnitValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Names the object in which a backend stores one workspace's state, as {@code spec.upstreams[].address} does. Two
 * configurations that reach one object get one address, such as an S3 key with {@code workspace = "prod"} and the key
 * {@code env:/prod/KEY}.
 */
public final class RemoteStateAddress {
    /** Stands for a setting that is computed, or is no string. */
    public static final String UNKNOWN = "$";

    private static final String DEFAULT = "default";

    /**
     * {@link #of} as an HCL expression, so that the engine can compute the address from any configuration. It reads {@code
     * r.backend}, {@code r.config}, {@code r.workspace} (never null) and {@code r.root}, the repository's absolute path.
     */
    public static final String EXPRESSION = """
            try({
              s3 = try("s3 ${r.config.bucket}/${r.workspace == "default" ? "" : trimprefix("${try("${r.config.workspace_key_prefix}/", "env:/")}${r.workspace}/", "/")}${r.config.key}", "")
              gcs = try(join("/", compact(["gcs ${r.config.bucket}", try(trim(r.config.prefix, "/"), ""), r.workspace == "default" ? "" : "${r.workspace}.tfstate"])), "")
              azurerm = try("azurerm ${r.config.storage_account_name}/${r.config.container_name}/${r.config.key}${r.workspace == "default" ? "" : "env:${r.workspace}"}", "")
              remote = try("remote ${try(coalesce(r.config.hostname), "app.terraform.io")}/${r.config.organization}/${try(coalesce(r.config.workspaces.name), coalesce(r.config.workspaces[0].name), "${try(r.config.workspaces.prefix, r.config.workspaces[0].prefix, "")}${r.workspace}")}", "")
              http = try("http ${r.config.address}", "")
              local = try("local ${trimprefix(abspath(r.workspace == "default" ? try(coalesce(r.config.path), "terraform.tfstate") : "${try(coalesce(r.config.workspace_dir), "terraform.tfstate.d")}/${r.workspace}/terraform.tfstate"), "${r.root}/")}", "")
            }[r.backend == "cloud" ? "remote" : r.backend], "")""";

    /** The address that earlier releases wrote into signed upstreams: they took an empty {@code workspace_key_prefix} for the default. */
    public static final String FORMER_EXPRESSION = """
            try(r.backend == "s3" && r.config.workspace_key_prefix == "" ? "s3 ${r.config.bucket}/env:/${r.workspace}/${r.config.key}" : "", "")""";

    private final Map<String, String> settings;
    private final String workspace;

    private RemoteStateAddress(Map<String, String> settings, String workspace) {
        this.settings = settings;
        this.workspace = workspace.isEmpty() ? DEFAULT : workspace;
    }

    /**
     * Empty for another type of backend, or if a setting that the address needs is missing.
     *
     * @param backend its type; {@code cloud} for a {@code cloud} block
     * @param settings nested ones as {@code workspaces.name}; the paths of a local backend start at the repository's root
     */
    public static Optional<String> of(String backend, Map<String, String> settings, String workspace) {
        RemoteStateAddress address = new RemoteStateAddress(settings, workspace);
        return switch (backend) {
            case "s3" -> address.s3();
            case "gcs" -> address.gcs();
            case "azurerm" -> address.azure();
            case "remote", "cloud" -> address.remote();
            case "http" -> address.setting("address").map(url -> "http " + url);
            case "local" -> address.local();
            default -> Optional.empty();
        };
    }

    /** The settings in a backend's configuration, as {@link #of} takes them. */
    public static Map<String, String> settings(UnitValue config) {
        Map<String, String> all = new HashMap<>();
        if (config instanceof UnitValue.Obj object) {
            object.members().forEach((name, value) -> {
                if (value instanceof UnitValue.Obj) {
                    settings(value).forEach((nested, text) -> all.put(name + "." + nested, text));
                } else if (value != UnitValue.Special.NULL) {
                    all.put(name, value.printed().orElse(UNKNOWN));
                }
            });
        }
        return all;
    }

    /** The key of a workspace's state in an S3 bucket, whose name need not be among the settings. */
    public static Optional<String> s3Key(Map<String, String> settings, String workspace) {
        return new RemoteStateAddress(settings, workspace).s3Key();
    }

    private Optional<String> s3() {
        return setting("bucket").flatMap(bucket -> s3Key().map(key -> "s3 " + bucket + "/" + key));
    }

    private Optional<String> s3Key() {
        // Unlike other settings, an empty prefix is not the default.
        String folder = unlessDefault(
                (settings.getOrDefault("workspace_key_prefix", "env:") + "/" + workspace + "/").replaceFirst("^/", ""));
        return setting("key").map(key -> folder + key);
    }

    private Optional<String> gcs() {
        String prefix = setting("prefix").orElse("").replaceAll("^/+|/+$", "");
        String rest = (prefix.isEmpty() ? "" : "/" + prefix) + unlessDefault("/" + workspace + ".tfstate");
        return setting("bucket").map(bucket -> "gcs " + bucket + rest);
    }

    private Optional<String> azure() {
        return path("storage_account_name", "container_name", "key")
                .map(blob -> "azurerm " + blob + unlessDefault("env:" + workspace));
    }

    private Optional<String> remote() {
        String host = setting("hostname").orElse("app.terraform.io");
        String name =
                setting("workspaces.name").orElse(setting("workspaces.prefix").orElse("") + workspace);
        return setting("organization").map(organization -> "remote " + host + "/" + organization + "/" + name);
    }

    private Optional<String> local() {
        String file = workspace.equals(DEFAULT)
                ? setting("path").orElse("terraform.tfstate")
                : setting("workspace_dir").orElse("terraform.tfstate.d") + "/" + workspace + "/terraform.tfstate";
        return (file.startsWith("/") ? Optional.of(file) : EngineSnapshot.folder("", file))
                .map(path -> "local " + path);
    }

    private String unlessDefault(String text) {
        return workspace.equals(DEFAULT) ? "" : text;
    }

    private Optional<String> path(String... names) {
        List<String> parts =
                Stream.of(names).flatMap(name -> setting(name).stream()).toList();
        return parts.size() == names.length ? Optional.of(String.join("/", parts)) : Optional.empty();
    }

    private Optional<String> setting(String name) {
        return Optional.ofNullable(settings.get(name)).filter(value -> !value.isEmpty());
    }
}
