package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingDraft;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.evidence.Case;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What was never measured is not guessed. */
final class EngineUnsupported implements Check {
    static final Rule RULE = new Rule(
            "engine-unsupported",
            "the JSON format is not 1.x, the engine is older than 1.5.1 or is 2 or newer, or the plan holds an action that"
                    + " this version of Holdpoint does not know",
            "refuse",
            "A word that we do not know may mean a destruction.");

    private static final Pattern FORMAT = Pattern.compile("1\\.[0-9]{1,4}");
    private static final Pattern VERSION = Pattern.compile("1\\.([0-9]{1,4})\\.([0-9]{1,4})(-[0-9A-Za-z.-]{1,40})?");
    private static final int OLDEST_MINOR = 5;

    /** 1.5.0 does not write whether planning failed: hashicorp/terraform#33372. */
    private static final int OLDEST_PATCH = 1;

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(Case seen) {
        List<Finding> found = new ArrayList<>();
        if (!FORMAT.matcher(seen.plan().engine().format()).matches()) {
            found.add(RULE.refuse(Tier.HIGH)
                    .saw("the plan's JSON format is "
                            + word(seen.plan().engine().format()) + "; 1.x is understood.")
                    .platform("Plan with an engine whose format is 1.x, or install a Holdpoint that knows this one."));
        }
        if (!supported(seen.plan().engine().version())) {
            found.add(RULE.refuse(Tier.HIGH)
                    .saw("the engine's version is " + word(seen.plan().engine().version())
                            + "; 1.5.1 up to, but without, 2 is understood.")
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
        return draft.saw("the plan's actions for it are none that this version knows.")
                .requester(
                        "Write the change without the language feature that makes this action.",
                        "Else ask the platform team for a Holdpoint that knows it.");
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
        return raw.length() <= 20 ? "'" + raw + "'" : "longer than any version";
    }
}
