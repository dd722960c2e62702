package dev.holdpoint.core.scan;

import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes by their names the folders that have configuration but usually get no stack. */
public final class RootFolders {
    private static final Pattern MODULES =
            Pattern.compile("(?is)(.*/)?((([^/]*[-_])?modules|module)(/.*)?|[^/]*[-_]module)");
    /** Not "test" alone at the end of a path, which is a common name of an environment. */
    private static final Pattern EXAMPLES =
            Pattern.compile("(?is)(.*/)?((_?examples?|samples?|tests|testdata|fixtures?)(/.*)?|test/.*)");

    private static final Pattern ROLES = Pattern.compile("(?s)(.*/|)aws-roles(-[0-9]{12})?");

    private RootFolders() {}

    public static boolean isInModulesFolder(String folder) {
        return MODULES.matcher(folder).matches();
    }

    public static boolean isExampleOrTest(String folder) {
        return EXAMPLES.matcher(folder).matches();
    }

    /** Unlike a test, an example is no root module even if it has a backend. */
    public static boolean isExample(String folder) {
        return folder.matches("(?is)(.*/)?_?examples?(/.*)?");
    }

    /** Whether {@code init} wrote this module. As a stack, it could widen its own permissions. */
    public static boolean isRolesModule(String folder, Predicate<String> hasFile) {
        Matcher name = ROLES.matcher(folder);
        return name.matches() && hasFile.test(name.group(1) + "settings/10-roster.yaml");
    }
}
