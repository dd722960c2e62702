package dev.holdpoint.core.flow;

import java.util.Optional;
import java.util.stream.Stream;

/** Who must act next; shown in every status. */
public enum Actor {
    REQUESTER("requester"),
    APPROVERS("approvers"),
    PLATFORM("platform"),
    HOLDPOINT("holdpoint"),
    NOBODY("nobody");

    private final String word;

    Actor(String word) {
        this.word = word;
    }

    /** The word that people read. */
    public String word() {
        return word;
    }

    public static Optional<Actor> named(String word) {
        return Stream.of(values()).filter(it -> it.word.equals(word)).findFirst();
    }
}
