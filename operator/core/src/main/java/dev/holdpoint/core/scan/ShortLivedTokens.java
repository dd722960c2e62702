package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Warns about data sources that return a short-lived token. A plan stores their result and the apply does not read them
 * again, so the token may expire while the plan waits for approval.
 */
public final class ShortLivedTokens implements ScanRule {
    /** The rule's name. Reviews show its findings, unlike the scan's other notes. */
    public static final String RULE = "scan-short-lived-token";

    /**
     * @param attributes that contain the token
     * @param alternative to the ephemeral resource of the same name, which each of these types has
     */
    private record Token(Set<String> attributes, String lifetime, String alternative) {}

    private static final Map<String, Token> TYPES = Map.of(
            "aws_eks_cluster_auth",
            new Token(Set.of("token"), "15 minutes", "an `exec` block that runs `aws eks get-token`"),
            "aws_ecr_authorization_token",
            new Token(Set.of("password", "authorization_token"), "12 hours", ""),
            "aws_ecrpublic_authorization_token",
            new Token(Set.of("password", "authorization_token"), "12 hours", ""),
            "google_client_config",
            new Token(Set.of("access_token"), "about an hour", "an `exec` block that runs `gke-gcloud-auth-plugin`"),
            "google_service_account_access_token",
            new Token(Set.of("access_token"), "an hour by default", "the provider's `impersonate_service_account`"),
            "google_service_account_id_token",
            new Token(Set.of("id_token"), "an hour", ""));

    ShortLivedTokens() {}

    @Override
    public void judge(Configuration all, Notes notes) {
        // Reviews of stacks that have not opted in must keep their bytes.
        if (!all.policy().capabilities().enabled()) {
            return;
        }
        Map<String, Set<String>> used = new HashMap<>();
        all.sources()
                .forEach(file -> collect(file.body(), used.computeIfAbsent(file.folder(), any -> new HashSet<>())));
        for (ConfigurationFile file : all.sources()) {
            for (Block block : file.body().blocks("data")) {
                if (used.get(file.folder()).contains(block.label(0) + "." + block.label(1))) {
                    warn(block, file.at(block.line()), notes);
                }
            }
        }
    }

    /** The addresses of a module's data sources whose token it uses. */
    public static List<String> usedIn(Body module) {
        Set<String> used = new TreeSet<>();
        collect(module, used);
        return used.stream().map(name -> "data." + name).toList();
    }

    private static void warn(Block block, Place place, Notes notes) {
        Token token = TYPES.get(block.label(0));
        notes.warn(
                RULE,
                place,
                Place.quoted("data." + block.label(0) + "." + block.label(1))
                        + " stores a token in the plan that lasts " + token.lifetime()
                        + ". A later apply that needs it fails.",
                "Use `ephemeral \"" + block.label(0) + "\"` (Terraform 1.10, OpenTofu 1.11)"
                        + (token.alternative().isEmpty() ? "" : ", or " + token.alternative()) + ".");
    }

    /** Adds {@code TYPE.NAME} of each data source whose token the body uses. */
    private static void collect(Body body, Set<String> used) {
        body.attributes().forEach(attribute -> collect(attribute.value(), used));
        body.blocks().forEach(block -> collect(block.body(), used));
    }

    private static void collect(Expr expr, Set<String> used) {
        List<String> names = names(expr);
        if (names.size() > 3
                && names.getFirst().equals("data")
                && TYPES.containsKey(names.get(1))
                && TYPES.get(names.get(1)).attributes().contains(names.getLast())) {
            used.add(names.get(1) + "." + names.get(2));
        }
        expr.children().forEach(child -> collect(child, used));
    }

    /** The names of a reference, also of one with an index or a splat before its last attribute. */
    private static List<String> names(Expr expr) {
        if (expr instanceof Expr.Step last
                && last.dotted()
                && last.target() instanceof Expr.Compound index
                && index.inside().getFirst() instanceof Expr.Reference reference) {
            return Stream.concat(
                            reference.names().stream(), Stream.of(last.symbol().substring(1)))
                    .toList();
        }
        return expr instanceof Expr.Reference reference ? reference.names() : List.of();
    }
}
