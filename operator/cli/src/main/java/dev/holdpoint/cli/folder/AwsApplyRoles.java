package dev.holdpoint.cli.folder;

import dev.holdpoint.cli.settings.SettingsReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Leaves an observing stack's apply role out of the roles' Terraform module, and adds it at the cutover. */
public final class AwsApplyRoles {
    private static final String BOTH = "toset([\"plan\", \"apply\"])";
    private static final String PLAN = "toset([\"plan\"]) # The cutover adds \"apply\", and its policy below.";
    private static final String NEVER = "toset([\"plan\"]) # This stack needs no new apply role in this account.";
    private static final String POLICY = "plan  = \"${local.aws_policies}/ReadOnlyAccess\"";
    private static final String ONLY_POLICY = "plan = \"${local.aws_policies}/ReadOnlyAccess\"";

    private AwsApplyRoles() {}

    /** A stack's file without its apply role. */
    public static String without(String roles) {
        return roles.replace(BOTH, PLAN).replace(POLICY, ONLY_POLICY).replace("    apply = ", "    # apply = ");
    }

    /** A stack's file for an account in which the cutover adds no apply role either. */
    public static String never(String roles) {
        return without(roles).replace(PLAN, NEVER);
    }

    /** Whether the module has an apply role for the stack, or gets one at the cutover. */
    public static boolean isIn(AwsModule module, String stack) {
        Path file = module.stackFile(stack);
        return Files.exists(file) && !SettingsReader.text(file).contains(NEVER);
    }

    /** Adds the stack's apply role to each module that lacks it. Returns those modules, which an administrator must then apply. */
    public static List<Path> enable(InstallFolder folder, String stack) throws IOException {
        List<Path> edited = new ArrayList<>();
        for (AwsModule module : AwsModule.all(folder)) {
            Path file = module.stackFile(stack);
            String text = Files.isRegularFile(file) ? Files.readString(file) : "";
            if (text.contains(PLAN)) {
                Files.writeString(
                        file,
                        text.replace(PLAN, BOTH)
                                .replace(ONLY_POLICY, POLICY)
                                .replace("    # apply = ", "    apply = "));
                edited.add(module.root());
            }
        }
        return edited;
    }
}
