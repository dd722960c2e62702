package dev.holdpoint.e2e.journey;

import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.install.NewUser;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A short journey on the {@link SharedInstallation}. It works on stacks of its own and puts back any rule that it changes, so it can run alone,
 * after any other, and again.
 */
@ExtendWith(InstallationExtension.class)
public abstract class OnSharedInstallation extends TeamJourney {
    /** For a journey whose failure would fail the others too. */
    static final int LAST = Order.DEFAULT + 1;

    protected SharedInstallation installation;
    protected NewUser ben;

    /** The journey's folder in the repository. */
    protected String folder;

    /** The stack of the root module {@code dev} in that folder. */
    protected String stack;

    /** The {@code main.tf} of that root module. */
    protected String file;

    @BeforeEach
    protected void join(SharedInstallation shared) throws IOException {
        installation = shared;
        use(shared.site());
        ben = site.colleague("ben");
        awaitSettingsInGit();
    }

    /** Takes the stacks of a folder of {@link SharedInstallation#FILES}. If they were used before, a copy is added with {@code stack add}. */
    void takeStacks(String name) throws IOException {
        folder = installation.unused(name);
        stack = folder + "-dev";
        file = folder + "/dev/main.tf";
        if (!folder.equals(name)) {
            branch(folder);
            Command.of("cp", "-R", SharedInstallation.FILES.resolve(name).toString(), folder)
                    .in(ada.checkout())
                    .run();
            addStacks();
        }
        branch(folder);
    }

    /** Pushes the new root modules in Ada's clone to main, and has their stacks signed. */
    protected void addStacks() throws IOException {
        pushAsAdministrator(
                "git add -A && git commit -qm 'Add " + folder + "' && git push -q origin HEAD:main", "main");
        bothSign("y", "holdpoint stack add --sign");
    }

    /** Ada types the commands while she may push, and force-push, to these protected branches. */
    void pushAsAdministrator(String commands, String... branches) {
        Stream.of(branches).forEach(branch -> protect(branch, pushers(true, "operator", "ada")));
        try {
            ada.type(commands);
        } finally {
            Stream.of(branches).forEach(branch -> protect(branch, pushers(false, "operator")));
        }
    }

    static Map<String, ?> pushers(boolean force, String... accounts) {
        return Map.of(
                "enable_push",
                true,
                "enable_push_whitelist",
                true,
                "push_whitelist_usernames",
                List.of(accounts),
                "enable_force_push",
                force);
    }

    /** The agent proposes the edits in Ada's clone. Returns the number of the pull request. */
    protected String propose(String title) {
        return pullRequest(ada.type(AS_AGENT + " --title '" + title + "'"));
    }

    /** Waits for a plan with these texts. Ben pastes the comment's command, and Cleo clicks if it asks for two people. */
    void approve(String pull, String... plan) {
        awaitPlan(pull, plan);
        String comment = awaitComment(pull, "Waiting for approval", "holdpoint approve");
        ben.type(found("(holdpoint approve [^`\n]*)", comment));
        if (comment.contains("2 people must approve") || comment.contains("Requires 2 approvals")) {
            clickApprove(pull, "cleo");
        }
    }

    protected void apply(String pull, String... plan) {
        approve(pull, plan);
        awaitMerge(pull);
    }

    /** A field of the status of the stack's {@code StackState}. */
    String state(String field) {
        return admin.run("get", "sstate", stack, "-n", "holdpoint-state", "-o", "jsonpath={.status." + field + "}")
                .strip();
    }

    /** A key approves critical plans only when it is a day old. */
    protected void ageTheKeys() throws IOException {
        branch(folder + "-keys");
        String roster = ".holdpoint/settings/10-roster.yaml";
        Instant added = Instant.now().minus(Duration.ofDays(2)).truncatedTo(ChronoUnit.SECONDS);
        write(
                roster,
                Files.readString(ada.checkout().resolve(roster)).replaceAll("added: .*", "added: \"" + added + "\""));
        bothSign("y", command(open("Date the keys"), "holdpoint settings approve"));
    }
}
