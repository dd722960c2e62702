package dev.holdpoint.e2e.forge;

import dev.holdpoint.e2e.forge.FakeForgeServer.Account;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** A merge request of {@link FakeGitLab}, as GitLab stores it. */
final class FakeMergeRequest {
    final long iid;
    final Account author;
    final String source;
    final String target;
    final Instant created;
    final Set<String> labels = new TreeSet<>();
    final List<Account> reviewers = new ArrayList<>();
    final List<Version> versions = new ArrayList<>();
    final List<Note> notes = new ArrayList<>();

    /** An account has at most one approval, which names no commit. */
    final Map<Account, Approval> approvals = new LinkedHashMap<>();

    /** The accounts whose request for changes stands. */
    final Set<Account> changesRequestedBy = new HashSet<>();

    /** The source branch is in another project, which our tokens cannot read. */
    boolean fork;

    /** GitLab Premium has a new version and has not yet removed the approvals of the previous one. */
    boolean approvalsSyncing;

    String title = "";
    String description = "";
    String state = "opened";
    String mergeCommit;
    String squashCommit;
    Instant updated;

    /** @param base the merge base with the target branch at that time; the diff is empty if that is the head */
    record Version(long id, String head, String base, Instant created) {}

    /** @param patch the diff that was approved, which stands for GitLab's patch id */
    record Approval(Instant given, String patch) {}

    /** A comment, or a system note. */
    static final class Note {
        final long id;
        final Account author;
        final boolean system;
        final Instant created;
        String body;
        Instant updated;

        /** Of a line comment, which starts a thread that stays unresolved; empty for other notes. */
        Map<String, Object> position = Map.of();

        Note(long id, Account author, boolean system, String body, Instant created) {
            this.id = id;
            this.author = author;
            this.system = system;
            this.body = body;
            this.created = created;
            this.updated = created;
        }
    }

    FakeMergeRequest(long iid, Account author, String source, String target, Instant created) {
        this.iid = iid;
        this.author = author;
        this.source = source;
        this.target = target;
        this.created = created;
        this.updated = created;
    }

    Version latest() {
        return versions.getLast();
    }

    boolean isOpen() {
        return state.equals("opened");
    }

    /** A note moves {@code updated_at} at most once a minute (GitLab's {@code ThrottledTouch}). */
    void touch(Instant now) {
        if (Duration.between(updated, now).compareTo(Duration.ofMinutes(1)) > 0) {
            updated = now;
        }
    }

    boolean isDraft() {
        return title.matches("(?i)(draft:|\\[draft]|\\(draft\\)).*");
    }

    Optional<Note> note(long id) {
        return notes.stream().filter(note -> note.id == id).findFirst();
    }

    List<Note> comments() {
        return notes.stream().filter(note -> !note.system).toList();
    }
}
