package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Block;
import java.util.Set;

/** The engines merge a nested block named {@code _} into its parent, where no other rule would find its arguments. */
final class EscapeBlocks implements ScanRule {

    /** The block exists for arguments of a provider that have one of the engine's own names. */
    private static final Set<String> RESERVED =
            Set.of("count", "for_each", "provider", "depends_on", "lifecycle", "alias", "version");

    @Override
    public void judge(Configuration all, Notes notes) {
        for (ConfigurationFile source : all.sources()) {
            for (Block block : source.blocks(EscapeBlocks::hidesArguments)) {
                notes.refuse(
                        "scan-unknown-block",
                        source.at(block.line()),
                        "a nested block named \"_\" hides its arguments from the scan.",
                        "Move them into the " + Place.quoted(block.type()) + " block itself.");
            }
        }
    }

    /** The JSON form writes the block as an argument. */
    private static boolean hidesArguments(Block block) {
        return (!block.type().equals("locals") && block.body().attribute("_").isPresent())
                || block.body().blocks("_").stream()
                        .map(Block::body)
                        .anyMatch(body -> block.type().equals("module")
                                || !body.blocks().isEmpty()
                                || !body.attributes().stream()
                                        .map(Attribute::name)
                                        .allMatch(RESERVED::contains));
    }
}
