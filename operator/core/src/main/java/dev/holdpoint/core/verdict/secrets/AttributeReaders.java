package dev.holdpoint.core.verdict.secrets;

import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** The audience that can read an attribute's value, besides those who may read the resource's secrets. */
public enum AttributeReaders {
    /** Whoever may describe the thing, and its bill. */
    PEOPLE,
    /** Programs, and again whoever may describe the thing. */
    PROGRAMS,
    /** The machine that starts with it, and whoever may describe that; engines hide it as a whole once a secret is in it. */
    MACHINES,
    /** Whoever works there, though secrets have a place of their own beside it: also what the engine hides counts. */
    COLLEAGUES,
    NOBODY_ELSE;

    /** Where a thing has words about itself, under keys that somebody chose. */
    public static final List<String> LABELS_AT =
            List.of("tags", "tags_all", "labels", "user_labels", "metadata.labels", "metadata.annotations");

    /** Of words about a thing, by keys that somebody chose. */
    private static final Set<String> LABELS = Set.of(
            "tags",
            "tags_all",
            "tag",
            "tag_specifications",
            "labels",
            "terraform_labels",
            "effective_labels",
            "annotations");

    private static final Set<String> WORDS = Set.of("name", "description", "comment", "display_name", "title");

    private static final String PREFIX = "_prefix";

    /**
     * What a thing is called, where the catalog knows it by that; a user's name is half of a login. Teams make these of variables that
     * they mark as sensitive, so they are asked about and not refused.
     */
    private static final Pattern NAMES =
            Pattern.compile("bucket|(\\w+_)?identifier|(?!.*user)\\w+_name|(name|bucket|identifier)" + PREFIX);

    private static final Set<String> SCRIPTS =
            Set.of("user_data", "user_data_base64", "custom_data", "metadata_startup_script");

    private static final Set<String> INPUTS =
            Set.of("container_definitions", "env", "app_settings", "command", "args", "insecure_value");

    /** As in {@code runtime_environment_variables}. */
    private static final List<String> ENDS = List.of("environment", "environment_variables", "arguments");

    /** What stands in them may be for people as well: the labels of a pod, say. */
    private static final Set<String> FRAMES = Set.of("template", "definition", "metadata");

    /**
     * Types that are there to be read.
     *
     * @param type which
     * @param attributes whose text it is
     * @param readers who gets it
     */
    private record Page(Pattern type, Set<String> attributes, AttributeReaders readers) {}

    private static final List<Page> PAGES = List.of(
            new Page(
                    Pattern.compile(".*(dns|route53)_.*record.*|(cloudflare|digitalocean)_record"),
                    Set.of("content", "value", "record", "records", "rrdatas", "txt", "data"),
                    PEOPLE),
            new Page(Pattern.compile("git(hub|lab)_repository_file"), Set.of("content"), PEOPLE),
            new Page(Pattern.compile("github_actions_.*variable"), Set.of("value"), COLLEAGUES),
            new Page(Pattern.compile("kubernetes_config_map.*"), Set.of("data"), COLLEAGUES),
            new Page(Pattern.compile("helm_release"), Set.of("values", "set"), PROGRAMS),
            new Page(Pattern.compile("local_file"), Set.of("content"), PROGRAMS));

    /** In records of these names Azure wants what its provider marks as sensitive, to see whose domain it is. */
    private static final Pattern PROOF = Pattern.compile("(asuid|_dnsauth)(\\..*)?");

    /** @param path names, keys and indices joined by dots */
    public static AttributeReaders of(ClassifiedChange one, String path) {
        if (NAMES.matcher(path).matches()
                && (path.endsWith(PREFIX) || one.facts().identity().contains(path))) {
            return COLLEAGUES;
        }
        PlannedAction action = one.action();
        String attribute = path.split("\\.", 2)[0];
        return PAGES.stream()
                .filter(page -> page.attributes().contains(attribute)
                        && page.type().matcher(action.type()).matches())
                .findFirst()
                .map(page -> isProof(action) ? NOBODY_ELSE : page.readers())
                .orElseGet(() -> of(path));
    }

    private static boolean isProof(PlannedAction action) {
        return action.after()
                .at("name")
                .getFirst()
                .plain()
                .filter(name -> PROOF.matcher(name).matches())
                .isPresent();
    }

    /**
     * The same readers have what stands here: of a list's items the first, so that a hundred thousand of them are looked at
     * once.
     */
    public static String place(String path) {
        int last = path.lastIndexOf('.') + 1;
        return isIndex(path.substring(last)) ? path.substring(0, last) + "0" : path;
    }

    private static boolean isIndex(String name) {
        for (int i = 0; i < name.length(); i++) {
            if (name.charAt(i) < '0' || name.charAt(i) > '9') {
                return false;
            }
        }
        return !name.isEmpty();
    }

    private static boolean isInput(String name) {
        return INPUTS.contains(name) || ENDS.stream().anyMatch(name::endsWith);
    }

    private static AttributeReaders of(String path) {
        String[] names = path.split("\\.", -1);
        AttributeReaders found = NOBODY_ELSE;
        for (int i = 0; i < names.length; i++) {
            // Else it is a key that somebody chose, and any word may be one.
            boolean attribute = i == 0 || isIndex(names[i - 1]);
            boolean holds = i < names.length - 1;
            if ((attribute && WORDS.contains(names[i])) || ((attribute || holds) && LABELS.contains(names[i]))) {
                return PEOPLE;
            }
            if ((attribute || holds) && SCRIPTS.contains(names[i])) {
                return MACHINES;
            }
            if ((attribute || holds) && isInput(names[i])) {
                return PROGRAMS;
            }
            if ((attribute || holds) && FRAMES.contains(names[i])) {
                found = PROGRAMS;
            }
        }
        return found;
    }
}
