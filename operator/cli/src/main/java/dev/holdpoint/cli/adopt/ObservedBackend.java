package dev.holdpoint.cli.adopt;

import dev.holdpoint.api.BackendArgument;
import dev.holdpoint.api.ObserveSpec;
import dev.holdpoint.api.StackTrigger;
import dev.holdpoint.cli.adopt.AdoptReport.NeedKind;
import dev.holdpoint.cli.adopt.CloudUse.Cloud;
import dev.holdpoint.ports.state.StateBackend;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Makes a drafted stack observe. It copies the address from the repository's backend, and leaves out its lock and its login. */
final class ObservedBackend {
    /** The arguments that say where a state is. Terragrunt has others that no engine accepts. */
    private static final Map<String, String> ADDRESS = Map.ofEntries(
            Map.entry(
                    "s3",
                    "bucket|key|region|workspace_key_prefix|(sts_|iam_)?endpoint|endpoints\\.(s3|sts|iam)|(use|force)_path_style|use_(fips|dualstack)_endpoint|skip_(credentials_validation|region_validation|requesting_account_id|metadata_api_check|s3_checksum)"),
            Map.entry("gcs", "bucket|prefix|storage_custom_endpoint"),
            Map.entry(
                    "azurerm",
                    "storage_account_name|container_name|key|resource_group_name|subscription_id|tenant_id|environment|metadata_host"),
            Map.entry("http", "address|username|skip_cert_verification"),
            Map.entry("remote", "hostname|organization|workspaces\\.(name|prefix)"),
            Map.entry("consul", "address|scheme|path|datacenter|gzip"),
            Map.entry("pg", "schema_name|table_name"),
            Map.entry("kubernetes", "secret_suffix|namespace|host"),
            Map.entry("oss", "bucket|prefix|key|region|endpoint"),
            Map.entry("cos", "bucket|prefix|key|region|endpoint"),
            Map.entry("oci", "bucket|namespace|key|region|workspace_key_prefix"));

    private static final Map<String, List<String>> REQUIRED = Map.of(
            "s3", List.of("bucket", "key"),
            "gcs", List.of("bucket"),
            "azurerm", List.of("storage_account_name", "container_name", "key"),
            "http", List.of("address"),
            "remote", List.of("organization"),
            "consul", List.of("path"));

    private static final Map<String, Cloud> CLOUDS =
            Map.of("s3", Cloud.AWS, "gcs", Cloud.GOOGLE, "azurerm", Cloud.AZURE);
    private static final Set<String> SECRETS = Set.of(
            "token",
            "password",
            "access_key",
            "secret_key",
            "sas_token",
            "access_token",
            "conn_str",
            "encryption_key",
            "sse_customer_key");
    private static final String IDENTITY =
            "profile|role_arn|assume_role.*|credentials|impersonate_service_account|client_id";

    private final StackDraft draft;
    private final String type;
    private final Map<String, String> written;
    private final Map<String, String> config = new TreeMap<>();

    private ObservedBackend(StackDraft draft) {
        this.draft = draft;
        this.type = draft.backendType.equals("cloud") ? "remote" : draft.backendType;
        this.written = draft.backendSettings;
    }

    /** Whether an argument of a backend says where its state is. */
    static boolean isAddress(String type, String argument) {
        return ADDRESS.containsKey(type) && argument.matches(ADDRESS.get(type));
    }

    static void applyTo(StackDraft draft) {
        if (!draft.reasons.isEmpty() || !draft.complete) {
            return;
        }
        draft.dropImport();
        draft.ownState = Optional.empty();
        draft.localState = Optional.empty();
        new ObservedBackend(draft).apply();
    }

    private void apply() {
        if (!ADDRESS.containsKey(type)) {
            draft.refuse(
                    "adopt-state-not-observable",
                    (type.equals("local") ? "Its state is a local file" : "Its backend has the type " + type)
                            + ", which a plan run cannot read. Move the state to a remote backend, or run init without --observe to import it.");
            return;
        }
        address();
        login();
        draft.spec.observe = new ObserveSpec();
        draft.spec.observe.backend = type;
        draft.spec.observe.config = config.isEmpty()
                ? null
                : config.entrySet().stream().map(ObservedBackend::argument).toList();
        draft.spec.triggers = List.of(StackTrigger.PullRequest);
    }

    private void address() {
        List<String> missing = new ArrayList<>();
        new TreeMap<>(written).forEach((name, value) -> {
            if (!isAddress(type, name)) {
                return;
            }
            if (value.matches("(?s).*[${}].*") || !value.equals(SecretHints.withoutCredentials(value))) {
                missing.add(name);
            } else {
                config.put(name, value);
            }
        });
        REQUIRED.getOrDefault(type, List.of()).stream()
                .filter(name -> !written.containsKey(name))
                .forEach(missing::add);
        if (type.equals("remote") && !written.containsKey("workspaces.name") && draft.spec.workspace == null) {
            missing.add("workspaces.name");
        }
        if (!missing.isEmpty()) {
            draft.need(
                    NeedKind.STATE,
                    "address",
                    "The repository has no plain value for " + String.join(", ", missing)
                            + ". Add what your pipeline passes to `init` to observe.config, without credentials, or every plan fails.");
        }
    }

    private void login() {
        List<String> secrets = Stream.concat(
                        written.keySet().stream().filter(SECRETS::contains), usualSecret().stream())
                .distinct()
                .sorted()
                .toList();
        secrets.forEach(this::needSecret);
        // A profile of the providers gets a read-only role in plans.
        Optional.ofNullable(written.get("profile"))
                .filter(draft.cloudUse.awsProfiles()::contains)
                .ifPresent(profile -> config.put("profile", profile));
        List<String> dropped = written.keySet().stream()
                .filter(name -> name.matches(IDENTITY) && !config.containsKey(name))
                .sorted()
                .toList();
        // BackendLogin has the note on a role whose account is known.
        if (!dropped.isEmpty()
                && new BackendLogin(WriteBackArguments.of(draft)).account().isEmpty()) {
            draft.notes.add("The backend's " + String.join(", ", dropped)
                    + " is not used, because that identity can write. Let the plan's identity read the state.");
        }
        if (type.equals("s3") && written.containsKey("kms_key_id")) {
            draft.notes.add(
                    "The plan's identity needs kms:Decrypt on the backend's kms_key_id. A role that init writes has it, if the key's policy admits that role's account.");
        }
        if (CLOUDS.containsKey(type)
                && secrets.stream().allMatch(name -> name.matches("encryption_key|sse_customer_key"))) {
            signIn(CLOUDS.get(type));
        }
    }

    /** One token reads the states of a whole HCP Terraform organization, so its stacks share a Secret. */
    private void needSecret(String argument) {
        String name = StateBackend.SECRET_PREFIX + argument.toUpperCase(Locale.ROOT);
        if (type.equals("remote") && config.containsKey("organization")) {
            String secret = StackNames.slug(
                    config.getOrDefault("hostname", "app.terraform.io") + "-" + config.get("organization"));
            VariableNeeds.addSecretEnvironment(draft, name, secret);
            draft.need(
                    NeedKind.SECRET,
                    name,
                    "Create this key in the Secret " + secret
                            + " of the namespace holdpoint-secrets, with a team token that can only read states.");
        } else {
            draft.need(
                    NeedKind.CREDENTIAL,
                    name,
                    "The backend's " + argument
                            + ". Add one that can only read the state to secrets.planEnv, under this name.");
        }
    }

    private Optional<String> usualSecret() {
        if (type.equals("http")) {
            return Optional.of("password")
                    .filter(any -> written.containsKey("username")
                            || written.getOrDefault("address", "").matches(".*(/terraform/state/|://[^/]*@).*"));
        }
        return Optional.ofNullable(Map.of("remote", "token", "pg", "conn_str").get(type));
    }

    /** The state may be in a cloud that no provider uses. */
    private void signIn(Cloud cloud) {
        CloudUse use = draft.cloudUse;
        if (cloud == Cloud.AZURE) {
            // Otherwise the engine asks for the storage account's key, which can write.
            config.put("use_azuread_auth", "true");
            draft.notes.add("The plan's identity needs the role Storage Blob Data Reader on the state's container.");
        }
        if (cloud == Cloud.AWS && !written.containsKey("region")) {
            draft.backendLacksRegion = true;
            use = new CloudUse(
                    use.clouds(), use.awsProfiles(), use.awsWithoutProfile(), true, use.awsRegion(), use.awsRoles());
        }
        if (!use.clouds().contains(cloud)) {
            Set<Cloud> clouds = EnumSet.of(cloud);
            clouds.addAll(use.clouds());
            use = new CloudUse(
                    clouds,
                    use.awsProfiles(),
                    use.awsWithoutProfile() || cloud == Cloud.AWS,
                    use.lacksAwsRegion(),
                    use.awsRegion(),
                    use.awsRoles());
        }
        draft.cloudUse = use;
    }

    static BackendArgument argument(Map.Entry<String, String> entry) {
        BackendArgument argument = new BackendArgument();
        argument.name = entry.getKey();
        argument.value = entry.getValue();
        return argument;
    }
}
