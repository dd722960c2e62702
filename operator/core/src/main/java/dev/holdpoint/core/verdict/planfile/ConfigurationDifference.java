package dev.holdpoint.core.verdict.planfile;

import dev.holdpoint.core.scan.ConfigurationSnapshot;
import dev.holdpoint.core.verdict.FindingPhrases;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Says in a few words in which files two snapshots differ. */
public final class ConfigurationDifference {
    private ConfigurationDifference() {}

    /** @param git what the tree has; {@code file} what the plan file holds */
    public static String of(ConfigurationSnapshot git, ConfigurationSnapshot file) {
        SortedMap<String, String> words = new TreeMap<>();
        TreeSet<String> calls = new TreeSet<>(git.modules().keySet());
        calls.addAll(file.modules().keySet());
        for (String call : calls) {
            String name = call.isEmpty() ? "" : "module." + call + " ";
            ConfigurationSnapshot.Module mine = git.modules().get(call);
            ConfigurationSnapshot.Module theirs = file.modules().get(call);
            if (mine == null || theirs == null) {
                words.put(
                        FindingPhrases.place(name.strip()), mine == null ? "is not in Git" : "is missing in the file");
            } else if (!mine.folder().equals(theirs.folder())) {
                words.put(FindingPhrases.place(name.strip()), "comes from another folder");
            } else {
                TreeSet<String> files = new TreeSet<>(mine.files().keySet());
                files.addAll(theirs.files().keySet());
                files.removeIf(one -> mine.files().containsKey(one)
                        && mine.files().get(one).equals(theirs.files().get(one)));
                files.forEach(one -> words.put(
                        FindingPhrases.place(name + one),
                        !mine.files().containsKey(one)
                                ? "is not in Git"
                                : theirs.files().containsKey(one) ? "differs" : "is missing in the file"));
            }
        }
        return FindingPhrases.first(words.entrySet().stream()
                .map(one -> "`" + one.getKey() + "` " + one.getValue())
                .toList());
    }
}
