package dev.holdpoint.cli.emergency;

import dev.holdpoint.api.AwsProfile;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.UserError;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** How on-call gets the emergency roles. {@code stack inputs} passes these options on to {@code stack sign-in}. */
final class SignInOptions {
    private static final String USUAL_ROLE = "holdpoint-emergency";

    @Option(
            names = "--source-profile",
            paramLabel = "NAME",
            description = "your own AWS profile, which may assume the emergency roles (default: your current login)")
    String profile;

    @Option(
            names = "--role",
            paramLabel = "NAME",
            description = "name of the emergency role in each account (default: ${DEFAULT-VALUE})")
    String role = USUAL_ROLE;

    @Option(
            names = "--role-region",
            paramLabel = "REGION",
            split = ",",
            description = "where the emergency roles may be assumed (default: the regions of each account's stacks)")
    List<String> regions = new ArrayList<>();

    void check() {
        if (!role.matches("[\\w+=,.@/-]{1,400}")) {
            throw UserError.badInputLine("--role takes the name of a role, such as " + USUAL_ROLE + ", and no ARN");
        }
        if (!regions.stream().allMatch(it -> it.matches(AwsProfile.REGION))) {
            throw UserError.badInputLine("--role-region takes regions such as eu-central-1");
        }
    }

    /** The options that were given, each after a space. */
    String flags() {
        return (profile == null ? "" : " --source-profile " + ShellWord.of(profile))
                + (role.equals(USUAL_ROLE) ? "" : " --role " + ShellWord.of(role))
                + regions.stream().map(it -> " --role-region " + it).collect(Collectors.joining());
    }
}
