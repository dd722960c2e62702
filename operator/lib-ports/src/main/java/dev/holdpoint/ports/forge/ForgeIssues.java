package dev.holdpoint.ports.forge;

import java.util.List;
import java.util.Optional;

/** The issues that this account opened in one repository. Calls fail as those of {@link Forge} do. */
public interface ForgeIssues {
    /** Empty if it was deleted or moved, or is not an issue that this account opened. */
    Optional<Issue> get(long number);

    List<Issue> listOpen();

    /** Not safe to repeat: after a failure, look for the issue with {@link #listOpen}. */
    Issue create(String title, String body);

    /** Replaces the text, and closes or reopens the issue. */
    Issue update(long number, String body, boolean open);

    /** @param body may lack the white space at its end */
    record Issue(long number, String url, String body, boolean open) {}
}
