package dev.holdpoint.cli.follow;

import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.TextTable;
import dev.holdpoint.review.text.Sentences;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code list}: the changes of a namespace. */
@Command(name = "list", description = "Lists the open changes, newest first.")
public final class ListCommand extends FollowCommand {
    private static final List<String> HEADER =
            List.of("CHANGE", "STACK", "PHASE", "PLAN", "APPROVALS", "NEXT", "TITLE");

    @Option(names = "--all", description = "include the changes that have ended")
    private boolean all;

    @Option(names = "--mine", description = "only the changes that you proposed")
    private boolean mine;

    @Option(names = "--stack", paramLabel = "NAME", description = "only the changes of this stack")
    private String stack;

    /** {@code list -o json}. */
    record ChangeListing(String format, List<ChangeReport> changes) {}

    @Override
    int run(ChangeFollower changes) {
        String user = mine ? changes.user() : null;
        List<ChangeReport> found = changes.list().stream()
                .filter(it -> all || !it.hasEnded())
                .filter(it -> stack == null || stack.equals(it.stack()))
                .filter(it -> user == null || user.equals(it.requester()))
                .toList();
        print(
                new ChangeListing("holdpoint.dev/list/v1", found),
                found.isEmpty()
                        ? List.of("No " + (all ? "" : "open ") + "changes found in " + changes.namespace() + ".")
                        : table(found));
        return Exit.DONE;
    }

    private static List<String> table(List<ChangeReport> changes) {
        List<List<String>> rows = new ArrayList<>(List.of(HEADER));
        for (ChangeReport it : changes) {
            rows.add(Stream.of(
                            it.change(),
                            it.stack(),
                            it.phase().name(),
                            it.summary(),
                            it.approvals(),
                            it.nextActor(),
                            it.title())
                    .map(cell -> cell == null ? "-" : Sentences.visible(cell))
                    .toList());
        }
        return TextTable.lines(rows);
    }
}
