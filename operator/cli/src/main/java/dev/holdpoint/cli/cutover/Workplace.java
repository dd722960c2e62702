package dev.holdpoint.cli.cutover;

import dev.holdpoint.api.BackendSpec;
import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.cli.route.SettingsRoute;
import dev.holdpoint.cli.settings.DocumentEditor;
import dev.holdpoint.cli.settings.UserKey;
import dev.holdpoint.ports.state.StateBackend;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** The machine of the user who runs a cutover, and their answers. */
interface Workplace {
    BackendState pull(StateBackend backend);

    /** Reads S3 as the team's engines do. */
    TeamLogins logins();

    /** All arguments of an S3 backend in the user's clone. */
    Map<String, String> written(StateBackend observed);

    /** The value of {@code --backend-role}. */
    Optional<String> backendRole();

    /** The {@code spec.backend} for a state in S3; empty if the user has turned write-back off. */
    Optional<BackendSpec> backendSpec(StateBackend observed);

    /** Whether the user wants states written back. Asks at most once. */
    boolean wantsWriteBack();

    SettingsRoute route();

    Optional<InstallFolder> folder();

    /** A folder in the user's clone. */
    Path checkout();

    UserKey key(DocumentEditor editor);

    boolean confirms(String question);

    /** The engine to name in a printed command. */
    String engine();

    /** The command that continues this cutover. */
    String again();

    String clusterFlags();
}
