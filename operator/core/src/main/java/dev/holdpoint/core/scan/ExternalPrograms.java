package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Body;
import java.util.Set;

/** Data sources that start a program while the plan is made, and Helm's post-renderer, which starts one as well. */
public final class ExternalPrograms implements ScanRule {
    private static final String RULE = "scan-external-program";
    private static final String POST_RENDERER = "postrender";

    /** Their types, whichever provider each is of. */
    public static final Set<String> TYPES = Set.of("external", "local_command", "shell_script", "command");

    @Override
    public void judge(Configuration all, Notes notes) {
        for (ConfigurationFile source : all.sources()) {
            for (Block block : source.objects()) {
                if (starts(block)) {
                    note(all.policy(), source.at(block.line()), block, notes);
                }
            }
        }
    }

    /** Whether a resource or data source starts a program. */
    static boolean starts(Block block) {
        return TYPES.contains(block.label(0)) || hasPostRenderer(block);
    }

    /** A block in version 2 of the provider, and an attribute since version 3. */
    private static boolean hasPostRenderer(Block block) {
        Body body = block.body();
        return block.label(0).startsWith("helm_")
                && (body.attribute(POST_RENDERER).isPresent()
                        || !body.blocks(POST_RENDERER).isEmpty()
                        || body.blocks("dynamic").stream()
                                .anyMatch(one -> one.label(0).equals(POST_RENDERER)));
    }

    private static void note(ScanPolicy policy, Place place, Block block, Notes notes) {
        String what = Place.quoted(block.type() + " " + block.label(0)) + " starts a program.";
        switch (policy.external()) {
            case REFUSE ->
                notes.refuse(
                        RULE,
                        place,
                        what,
                        "Write the value into a variable or a file of the repository, or ask a platform engineer to permit"
                                + " external programs for this stack.");
            case ASK -> notes.permit(RULE, place, what, ScanFinding.Weight.NOTE);
        }
    }
}
