package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingDraft;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.input.CheckInput;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Refuses plan formats, engine versions and actions that Holdpoint does not know. */
final class EngineUnsupported implements Check {
    static final Rule RULE = new Rule(
            "engine-unsupported",
            Rule.Group.ATTENTION,
            "the JSON format is not 1.x, the engine is older than 1.5.1 or is 2.0 or newer, or the plan contains"
                    + " an action that this version of Holdpoint does not know",
            "refuse",
            "An unknown action or format may hide a destruction.");

    private static final Pattern FORMAT = Pattern.compile("1\\.[0-9]{1,4}");
    private static final Pattern VERSION = Pattern.compile("1\\.([0-9]{1,4})\\.([0-9]{1,4})(-[0-9A-Za-z.-]{1,40})?");
    private static final int OLDEST_MINOR = 5;

    private static final int OLDEST_PATCH = 1;

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        if (seen.plan().engine().equals(Plan.Engine.TEMPLATES)) {
            return List.of();
        }
        List<Finding> found = new ArrayList<>();
        if (!FORMAT.matcher(seen.plan().engine().format()).matches()) {
            found.add(RULE.refuse(Tier.HIGH)
                    .saw("the plan's JSON format is "
                            + word(seen.plan().engine().format()) + "; only 1.x is supported.")
                    .platform("Plan with an engine whose format is 1.x, or upgrade Holdpoint."));
        }
        if (!supported(seen.plan().engine().version())) {
            found.add(RULE.refuse(Tier.HIGH)
                    .saw("the engine's version is " + word(seen.plan().engine().version())
                            + "; 1.5.1 and later 1.x versions are supported.")
                    .platform("Name a supported version in the stack's `engine`, and plan with it."));
        }
        Stream.concat(seen.plan().actions().stream(), seen.plan().drift().stream())
                .filter(action -> action.effect() == Effect.UNKNOWN)
                .forEach(action -> found.add(unknown(RULE.refuse(Tier.CRITICAL).at(action))));
        seen.plan().outputs().stream()
                .filter(output -> output.effect() == Effect.UNKNOWN)
                .forEach(output -> found.add(unknown(RULE.refuse(Tier.CRITICAL).at("output." + output.name()))));
        return found;
    }

    private static Finding unknown(FindingDraft draft) {
        return draft.saw("has an action that this version of Holdpoint does not know.")
                .requester(
                        "Write the change without the language feature that causes this action.",
                        "Otherwise ask the platform team to upgrade Holdpoint.");
    }

    private static boolean supported(String version) {
        Matcher matcher = VERSION.matcher(version);
        if (!matcher.matches()) {
            return false;
        }
        int minor = Integer.parseInt(matcher.group(1));
        return minor > OLDEST_MINOR || (minor == OLDEST_MINOR && Integer.parseInt(matcher.group(2)) >= OLDEST_PATCH);
    }

    private static String word(String raw) {
        return raw.length() <= 20 ? FindingPhrases.quoted(raw) : "longer than any version";
    }
}
