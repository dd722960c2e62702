package dev.holdpoint.cli.init;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.settings.SettingsReader;
import dev.holdpoint.forge.setup.ForgeDirectory;
import dev.holdpoint.ports.Stalled;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Holdpoint's three Git users, of which the operator and the attestor may share a token. If the operator is an App, so is the reader unless it has a token. */
record GitUsers(GitUser operator, GitUser attestor, GitUser reader) {
    private static final String APPS =
            "On GitHub, prefer two Apps (--operator-app, --attestor-app): a fine-grained token cannot read the checks of Actions.";
    private static final String FINE_GRAINED = "github_pat_";

    /** A token that the user supplied, and where it is from. */
    private record Given(String source, Supplier<String> text) {}

    static GitUsers of(InitContext context, ForgeSite site) {
        InitOptions options = context.options();
        Optional<Given> shared = given(context, options.tokens.tokenFile, "HOLDPOINT_TOKEN");
        Optional<Given> operators = given(context, options.tokens.operatorTokenFile, "HOLDPOINT_OPERATOR_TOKEN")
                .or(() -> shared);
        Optional<Given> attestors = given(context, options.tokens.attestorTokenFile, "HOLDPOINT_ATTESTOR_TOKEN")
                .or(() -> shared);
        Optional<Given> readers = given(context, options.tokens.readerTokenFile, "HOLDPOINT_READER_TOKEN");
        GitUser operator = app(context, site, "--operator-app", options.tokens.operatorApp)
                .or(() -> operators.map(token -> checked(site, token, true)))
                .orElseGet(() -> {
                    demandPerson(context, site, "operator");
                    if (site.profile().hasGitHubApps()) {
                        context.say(APPS);
                    }
                    context.say("Holdpoint needs the token of a bot account that can push to the repository, with "
                            + site.profile().writeScopes() + ".");
                    return context.secret(
                            "Operator's token", Optional.empty(), token -> GitUser.ofToken(site, token, true));
                });
        GitUser attestor = app(context, site, "--attestor-app", options.tokens.attestorApp)
                .or(() -> attestors.map(token -> checked(site, token, true)))
                .orElseGet(() -> askedAttestor(context, site, operator));
        Set<String> writing = new HashSet<>(List.of(operator.token(), attestor.token()));
        GitUser reader = readers.map(token -> distinct(checked(site, token, false), writing, site))
                .orElseGet(() -> {
                    if (operator.isApp()) {
                        return operator;
                    }
                    if (!context.asks()) {
                        throw UserError.badInputLine(
                                "apply runs need a second, read-only token; pass --reader-token-file or set $HOLDPOINT_READER_TOKEN. It needs "
                                        + site.profile().readScope() + ", and may belong to the same bot account.");
                    }
                    return context.secret(
                            "Read-only token for apply runs, with "
                                    + site.profile().readScope(),
                            Optional.empty(),
                            token -> distinct(GitUser.ofToken(site, token, false), writing, site));
                });
        return new GitUsers(operator, attestor, reader);
    }

    private static GitUser distinct(GitUser reader, Set<String> writing, ForgeSite site) {
        if (writing.contains(reader.token())) {
            throw UserError.badInputLine("apply runs must not get a token that can push; create a second token with "
                    + site.profile().readScope());
        }
        return reader;
    }

    /** The token with which to clone, without asking anybody. */
    static Optional<String> readToken(InitContext context) {
        InitOptions options = context.options();
        return given(context, options.tokens.readerTokenFile, "HOLDPOINT_READER_TOKEN")
                .or(() -> given(context, options.tokens.tokenFile, "HOLDPOINT_TOKEN"))
                .map(token -> token.text().get().strip());
    }

    /** The token with which a later run looks up accounts. */
    static String lookupToken(InitContext context) {
        return given(context, context.options().tokens.tokenFile, "HOLDPOINT_TOKEN")
                .map(token -> GitUser.token(token.text().get()))
                .orElseGet(() -> {
                    if (!context.asks()) {
                        throw UserError.badInput(
                                "adding an account needs a token that can read the repository and look up users; pass --token-file or set $HOLDPOINT_TOKEN. It is not stored");
                    }
                    return context.secret(
                            "A token that can read the repository and look up users (it is not stored)",
                            Optional.empty(),
                            GitUser::token);
                });
    }

    private static Optional<Given> given(InitContext context, Path file, String variable) {
        if (file != null) {
            return Optional.of(new Given(file.toString(), () -> context.tokenFile(file)));
        }
        return Optional.ofNullable(context.environment().get(variable))
                .filter(token -> !token.isBlank())
                .map(token -> new Given("$" + variable, () -> token));
    }

    private static GitUser checked(ForgeSite site, Given token, boolean writes) {
        String text = token.text().get();
        try {
            return GitUser.ofToken(site, text, writes);
        } catch (UserError | Stalled e) {
            throw UserError.badInputLine("the token from " + token.source() + ": " + e.getMessage());
        }
    }

    private static Optional<GitUser> app(InitContext context, ForgeSite site, String flag, String value) {
        if (value == null) {
            return Optional.empty();
        }
        String[] parts = value.split("=", 2);
        if (!site.profile().hasGitHubApps() || parts.length != 2) {
            throw UserError.badInputLine(
                    flag + " is for GitHub, and takes the App ID and the file of its private key, as in 12345=app.pem");
        }
        try {
            return Optional.of(GitUser.ofApp(site, parts[0], SettingsReader.text(context.path(parts[1]))));
        } catch (Stalled e) {
            throw UserError.badInputLine(flag + ": " + e.getMessage().replace(" into the role's Git Secret", " here"));
        }
    }

    private static GitUser askedAttestor(InitContext context, ForgeSite site, GitUser operator) {
        demandPerson(context, site, "attestor");
        return context.secret(
                "Attestor's token, of a second bot account (Enter shares the operator's, which is weaker)",
                Optional.of(""),
                token -> token.isEmpty() ? operator : GitUser.ofToken(site, token, true));
    }

    private static void demandPerson(InitContext context, ForgeSite site, String role) {
        if (!context.asks()) {
            throw UserError.badInputLine("the " + role + " has no forge token; pass --" + role
                    + "-token-file, or one token for both the operator and the attestor with --token-file or $HOLDPOINT_TOKEN."
                    + (role.equals("operator")
                            ? " Use a bot account that can push, with "
                                    + site.profile().writeScopes() + "."
                            : "")
                    + (site.profile().hasGitHubApps() ? " " + APPS : ""));
        }
    }

    List<ForgeDirectory.Profile> accounts() {
        return Stream.of(operator, attestor, reader)
                .flatMap(user -> user.account().stream())
                .distinct()
                .toList();
    }

    /** The consequences of shared tokens, for the summary. */
    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (isSame(operator, attestor)) {
            warnings.add(
                    "The operator and the attestor share one account. That is weaker: the forge cannot keep the operator from rewriting the ledger's branch.");
        }

        if (attestor.token().startsWith(FINE_GRAINED)) {
            warnings.add(
                    "The attestor has a fine-grained token, and GitHub gives those no permission for checks. If it cannot read a required check, approved changes keep waiting. Use a GitHub App (--attestor-app).");
        }
        return warnings;
    }

    private static boolean isSame(GitUser one, GitUser other) {
        return one.toString().equals(other.toString());
    }

    /**
     * Why a review on the forge would prove too little: Holdpoint itself would have a token that can submit an approver's review.
     * Empty if reviews can count.
     */
    Optional<String> reviewsUnsafe(Team team) {
        return accounts().stream()
                .flatMap(account -> account.administrator()
                        ? Stream.of(
                                account.login() + " is an administrator of the forge, whose token can review as anyone")
                        : team.has(account)
                                ? Stream.of("Holdpoint gets the token of " + account.login() + ", who is an approver")
                                : Stream.empty())
                .findFirst();
    }
}
