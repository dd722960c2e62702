package dev.holdpoint.cli.adopt;

import dev.holdpoint.api.ProviderSpec;
import dev.holdpoint.cli.adopt.AdoptReport.NeedKind;
import dev.holdpoint.core.scan.LoadedModules;
import dev.holdpoint.core.scan.ShortLivedTokens;
import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports the providers whose credentials come from CI's environment today. */
final class CredentialNeeds {
    private static final Set<String> LOCAL = Set.of(
            "archive",
            "assert",
            "cloudinit",
            "dns",
            "external",
            "http",
            "local",
            "null",
            "random",
            "template",
            "time",
            "tls");

    private static final Map<String, List<String>> ENVIRONMENT = Map.of(
            "cloudflare", List.of("CLOUDFLARE_API_TOKEN"),
            "datadog", List.of("DD_API_KEY", "DD_APP_KEY"),
            "digitalocean", List.of("DIGITALOCEAN_TOKEN"),
            "fastly", List.of("FASTLY_API_KEY"),
            "github", List.of("GITHUB_TOKEN"),
            "gitlab", List.of("GITLAB_TOKEN"),
            "hcloud", List.of("HCLOUD_TOKEN"),
            "pagerduty", List.of("PAGERDUTY_TOKEN"),
            "tfe", List.of("TFE_TOKEN"),
            "vault", List.of("VAULT_TOKEN"));

    /** A setting by which a provider block signs in by itself. */
    private static final Pattern SIGN_IN =
            Pattern.compile(".*(token|password|secret|_key|credentials|auth|exec|client_certificate).*");

    private static final String AS_ENVIRONMENT = "secrets.planEnv (read-only) and secrets.applyEnv.";

    private CredentialNeeds() {}

    static void report(StackDraft draft, LoadedModules modules) {
        Map<String, String> types = localNames(modules);
        Set<String> signedIn = modules.blocks("provider")
                .filter(provider -> signsIn(provider.body()))
                .map(provider -> types.getOrDefault(provider.label(0), provider.label(0)))
                .collect(Collectors.toSet());
        Set<CloudUse.Cloud> clouds = EnumSet.noneOf(CloudUse.Cloud.class);
        for (ProviderSpec provider : Objects.requireNonNullElse(draft.spec.providers, List.<ProviderSpec>of())) {
            String type = RepoPaths.name(provider.source);
            Optional<CloudUse.Cloud> cloud = CloudUse.Cloud.ofProvider(type);
            cloud.ifPresent(clouds::add);
            if (cloud.isPresent() || LOCAL.contains(type) || signedIn.contains(type)) {
                continue;
            }
            if (ENVIRONMENT.containsKey(type)) {
                ENVIRONMENT
                        .get(type)
                        .forEach(name -> draft.need(NeedKind.CREDENTIAL, name, "Add it to " + AS_ENVIRONMENT));
            } else {
                draft.need(
                        NeedKind.CREDENTIAL,
                        "provider " + provider.source,
                        "If this provider signs in by environment variables, add them to " + AS_ENVIRONMENT);
            }
        }
        modules.byFolder().values().stream()
                .flatMap(module -> ShortLivedTokens.usedIn(module).stream())
                .forEach(
                        name -> draft.need(
                                NeedKind.CREDENTIAL,
                                name,
                                "The plan stores this token of its read-only identity, and the apply would use it, or find it expired. Use the ephemeral resource or an exec block (docs/install/cloud-sign-in.md)."));
        if (signsInToEks(modules, types)) {
            draft.need(
                    NeedKind.CREDENTIAL,
                    "EKS access entries",
                    "The cluster admits the plan role and the apply role only through an access entry each. Let the plan role read Secrets only in the namespaces of this stack (docs/install/cloud-sign-in.md#stacks-that-manage-an-eks-cluster).");
        }
        draft.cloudUse = CloudNeeds.read(draft, modules, types, clouds);
        for (String name : draft.deployment.environmentNames) {
            draft.need(
                    NeedKind.CREDENTIAL,
                    name,
                    "Atlantis sets it. If runs need it, add it to cloud, or to " + AS_ENVIRONMENT);
        }
    }

    /** The type of each provider that {@code required_providers} gives a local name. */
    static Map<String, String> localNames(LoadedModules modules) {
        Map<String, String> types = new HashMap<>();
        modules.blocks("terraform")
                .flatMap(terraform -> terraform.body().blocks("required_providers").stream())
                .flatMap(required -> required.body().attributes().stream())
                .forEach(line -> {
                    if (line.value() instanceof Expr.ObjectOf object) {
                        object.value("source")
                                .flatMap(Expr::literal)
                                .ifPresent(source -> types.put(
                                        line.name(), RepoPaths.name(source).toLowerCase(Locale.ROOT)));
                    }
                });
        return types;
    }

    /** Such a token stands for the run's AWS role, which the cluster does not know yet. */
    private static boolean signsInToEks(LoadedModules modules, Map<String, String> types) {
        boolean token = Stream.concat(modules.blocks("data"), modules.blocks("ephemeral"))
                .anyMatch(block -> block.label(0).equals("aws_eks_cluster_auth"));
        return modules.blocks("provider")
                .filter(provider -> types.getOrDefault(provider.label(0), provider.label(0))
                        .matches("kubernetes|helm|kubectl|flux"))
                .anyMatch(provider -> token
                        || Blocks.expressions(provider.body())
                                .flatMap(expr -> expr.literal().stream())
                                .anyMatch(word -> word.matches("eks|aws-iam-authenticator")));
    }

    private static boolean signsIn(Body provider) {
        Stream<String> keys = Blocks.expressions(provider)
                .flatMap(expr ->
                        expr instanceof Expr.ObjectOf object ? object.members().keySet().stream() : Stream.empty());
        Stream<String> nested = Blocks.all(provider)
                .flatMap(block -> Stream.concat(
                        Stream.of(block.type()),
                        block.body().attributes().stream().map(Attribute::name)));
        return Stream.of(provider.attributes().stream().map(Attribute::name), keys, nested)
                .flatMap(names -> names)
                .anyMatch(SIGN_IN.asMatchPredicate());
    }
}
