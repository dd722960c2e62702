package dev.holdpoint.planted.cli.folder;

import dev.holdpoint.cli.TemporaryFolder;
import dev.holdpoint.cli.admin.SettingsSignCommand;
import dev.holdpoint.cli.route.PullRequestRoute;
import dev.holdpoint.cli.route.SettingsRoute;
import dev.holdpoint.settings.edit.SettingsRewrite;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.nodes.Node;
import picocli.CommandLine.Command;

/** Planted: a command in a shared package, which calls another, tests its route and edits a copy of a file. */
@Command
public final class OwnEditor {
    public List<Object> edit(SettingsRoute route, Node node) {
        return List.of(
                new SettingsSignCommand(),
                route instanceof PullRequestRoute,
                node.getEndMark(),
                TemporaryFolder.create(),
                SettingsRewrite.of("", Map.of()));
    }
}
