package dev.holdpoint.cli.emergency;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.cli.AwsCli;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserTerminal;
import dev.holdpoint.core.text.Excerpt;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Assumes roles with one sign-in. AWS accepts an MFA code only once, so an IAM user trades it for a session that assumes all roles.
 * The engine cannot assume them itself: it would call STS in each provider's region, and a role admits only the region of its alarm.
 */
final class RoleSessions {
    private static final int MAX_SESSION_NAME = 64;

    private final UserTerminal terminal;
    private final Function<EmergencyProfile.Account, Stream<String>> regions;
    private final String caller;
    private AwsCli login;
    private boolean mayAskForCode;

    /**
     * @param regions in which each account's role may be taken, most likely first
     * @param first the account whose region serves the requests that need no role
     */
    RoleSessions(
            AwsCli login,
            Function<EmergencyProfile.Account, Stream<String>> regions,
            EmergencyProfile.Account first,
            UserTerminal terminal) {
        this.regions = regions;
        this.login = login;
        this.terminal = terminal;
        AwsCli.Answer identity = login.run("sts", "get-caller-identity", "--region", likelyRegion(first));
        if (!identity.ok()) {
            throw UserError.stalled("you are not signed in to AWS (" + identity.errors()
                    + "). Sign in, for example with `aws sso login`, and set AWS_PROFILE or pass --source-profile.");
        }
        caller = identity.json().path("Arn").asText();
        mayAskForCode = caller.contains(":user/");
    }

    private String likelyRegion(EmergencyProfile.Account account) {
        return regions.apply(account)
                .findFirst()
                .orElseThrow(() -> UserError.badInputLine("no stack names a region for the account " + account.id()
                        + "; pass the region of its module of roles as --role-region"));
    }

    /** The credentials of the role, from the first region that admits the caller. */
    JsonNode assume(EmergencyProfile.Account account, String name) {
        String role = account.role(name);
        if (caller.contains("::" + account.id() + ":assumed-role/" + name.substring(name.lastIndexOf('/') + 1) + "/")) {
            AwsCli.Answer held = login.run("configure", "export-credentials", "--format=process");
            if (held.ok()) {
                return held.json();
            }
        }
        String refusal = "";
        List<String> tried = new ArrayList<>();
        String likely = likelyRegion(account);
        Iterator<String> candidates = regions.apply(account).iterator();
        while (candidates.hasNext()) {
            String region = candidates.next();
            tried.add(region);
            AwsCli.Answer answer = login.run(
                    "sts",
                    "assume-role",
                    "--role-arn",
                    role,
                    "--role-session-name=" + sessionName(),
                    "--region",
                    region);
            if (answer.ok()) {
                return answer.json().path("Credentials");
            }
            refusal = answer.errors();
            if (!refusal.contains("AccessDenied")) {
                throw UserError.unavailable("cannot assume " + role + " in " + region + ": " + refusal);
            }
        }
        if (mayAskForCode && enterCode(likely)) {
            return assume(account, name);
        }
        throw UserError.stalled(
                caller + " may not assume " + role + " in " + String.join(" or ", tried) + " ("
                        + refusal + ").\nThe role must trust you, and an IAM user needs an MFA device"
                        + " (docs/operate/emergencies.md#the-emergency-role). Pass --role if it has another name, and --role-region"
                        + " if its alarm is in another region. To apply with the login that you have, run `holdpoint stack inputs` with --own-login.");
    }

    /** CloudTrail and the alarm show this name. */
    private String sessionName() {
        return Excerpt.of(
                "on-call-" + caller.substring(caller.lastIndexOf('/') + 1).replaceAll("[^\\w+=,.@-]", "-"),
                MAX_SESSION_NAME);
    }

    /** False if the user has no device. */
    private boolean enterCode(String region) {
        mayAskForCode = false;
        Optional<String> device = device();
        if (device.isEmpty()) {
            return false;
        }
        String code = terminal.ask("MFA code of " + device.get() + ": ");
        if (!code.matches("[0-9]{6}")) {
            throw UserError.badInput("an MFA code has six digits; paste the commands again");
        }
        AwsCli.Answer session = login.run(
                "sts",
                "get-session-token",
                "--serial-number=" + device.get(),
                "--token-code=" + code,
                "--duration-seconds=900",
                "--region",
                region);
        if (!session.ok()) {
            throw UserError.stalled("AWS did not accept the MFA code (" + session.errors()
                    + "). Wait for the next code, and paste the commands again.");
        }
        login = new AwsCli(
                login.program(),
                AwsCli.withKeys(login.environment(), session.json().path("Credentials")));
        return true;
    }

    /** The profile's {@code mfa_serial}, or else the user's first device that shows codes. A passkey shows none. */
    private Optional<String> device() {
        return Optional.of(login.run("configure", "get", "mfa_serial"))
                .filter(AwsCli.Answer::ok)
                .map(AwsCli.Answer::output)
                .or(() -> Optional.of(login.run("iam", "list-mfa-devices"))
                        .filter(AwsCli.Answer::ok)
                        .flatMap(it -> it.json().findValuesAsText("SerialNumber").stream()
                                .filter(serial -> !serial.contains(":u2f/"))
                                .findFirst()));
    }
}
