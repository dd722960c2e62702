package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Block;
import java.util.Set;

/** What a {@code terraform} block may say. A plain backend may stay: a run overrides it, and the plan proves it. */
final class EngineSettings implements ScanRule {
    private static final Set<String> ARGUMENTS = Set.of("required_version", "experiments");
    private static final Set<String> LANGUAGE = Set.of("edition", "experiments");

    @Override
    public void judge(Configuration all, Notes notes) {
        for (ConfigurationFile source : all.sources()) {
            source.body().blocks("language").forEach(language -> language(source, language, notes));
            for (Block terraform : source.body().blocks("terraform")) {
                terraform.body().blocks().forEach(block -> judge(all.policy(), source.at(block.line()), block, notes));
                for (Attribute attribute : terraform.body().attributes()) {
                    if (!ARGUMENTS.contains(attribute.name())) {
                        unknown(source.at(attribute.line()), attribute.name(), notes);
                    }
                }
            }
        }
    }

    /** OpenTofu 1.12 states the versions that a module works with in this block. */
    private static void language(ConfigurationFile source, Block language, Notes notes) {
        language.body().attributes().stream()
                .filter(attribute -> !LANGUAGE.contains(attribute.name()))
                .forEach(attribute -> unknown(source.at(attribute.line()), attribute.name(), notes));
        language.body().blocks().stream()
                .filter(block -> !block.type().equals("compatible_with"))
                .forEach(block -> unknown(source.at(block.line()), block.type(), notes));
    }

    private static void judge(ScanPolicy policy, Place place, Block block, Notes notes) {
        switch (block.type()) {
            case "cloud" -> cloud(policy, place, notes);
            case "encryption" ->
                notes.refuse(
                        "scan-encryption-block",
                        place,
                        "an encryption block can start a program while the engine initialises.",
                        "Holdpoint cannot read an encrypted state. Save it decrypted with `tofu state pull`, remove the block, and import it with `holdpoint state import`. Holdpoint encrypts stored states and plans itself.");
            case "backend" ->
                notes.record(
                        "scan-backend",
                        place,
                        "a backend of type " + Place.quoted(block.label(0)) + "; runs override it.");
            case "required_providers", "provider_meta" -> {}
            default -> unknown(place, block.type(), notes);
        }
    }

    private static void cloud(ScanPolicy policy, Place place, Notes notes) {
        if (policy.capabilities().enabled()) {
            notes.record("scan-backend", place, "a cloud block; runs override it.");
        } else {
            notes.refuse(
                    "scan-cloud-block",
                    place,
                    "a cloud block moves state and runs to another service, which bypasses the approval.",
                    "Remove the block; Holdpoint stores the stack's state.");
        }
    }

    private static void unknown(Place place, String name, Notes notes) {
        notes.refuse(
                "scan-unknown-setting",
                place,
                "the setting " + Place.quoted(name) + " of the engine is unknown to the scan.",
                "Remove it, or ask a platform engineer.");
    }
}
