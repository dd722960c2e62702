package dev.holdpoint.cli.folder;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Leaves an observing stack's apply role out of the roles' Terraform module, and adds it at the cutover. */
public final class AwsApplyRoles {
    private static final String BOTH = "toset([\"plan\", \"apply\"])";
    private static final String PLAN = "toset([\"plan\"]) # The cutover adds \"apply\", and its policy below.";
    private static final String POLICY = "plan  = \"${local.aws_policies}/ReadOnlyAccess\"";
    private static final String ONLY_POLICY = "plan = \"${local.aws_policies}/ReadOnlyAccess\"";

    private AwsApplyRoles() {}

    /** A stack's file without its apply role. */
    public static String without(String roles) {
        return roles.replace(BOTH, PLAN).replace(POLICY, ONLY_POLICY).replace("    apply = ", "    # apply = ");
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
