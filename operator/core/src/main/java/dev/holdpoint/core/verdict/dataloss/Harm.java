package dev.holdpoint.core.verdict.dataloss;

import dev.holdpoint.core.verdict.input.LiftScope;

/**
 * One way in which an action harms a resource. A guard refuses it, and a lift names it.
 *
 * @param attribute that causes it; empty if the whole resource is affected
 * @param detail such as the dropped column; empty if there is none, or if it is sensitive
 * @param words complete "the plan would"
 */
public record Harm(LiftScope.Kind kind, String attribute, String detail, String words, Backup backup) {

    /** Whether its lift needs a backup, or the statement that the data is not needed. */
    public enum Backup {
        NOT_NEEDED,
        /** New lifts have one. In the first edition, a lift in the earlier form still counts without it. */
        REQUESTED,
        REQUIRED
    }

    static Harm of(LiftScope.Kind kind, String words) {
        return new Harm(kind, "", "", words, Backup.NOT_NEEDED);
    }

    public boolean losesData() {
        return backup != Backup.NOT_NEEDED;
    }

    /** Whether it changes the resource or who manages it, and so matters under the resource's other addresses too. */
    boolean reachesCloud() {
        return kind != LiftScope.Kind.FORGET && kind != LiftScope.Kind.MOVE;
    }

    /** The same harm, done through a setting of this type. */
    Harm through(String type) {
        return new Harm(kind, attribute.isEmpty() ? type : type + "." + attribute, detail, words, backup);
    }

    /** The same harm, where a value that is known only after apply decides whether it happens. */
    Harm possibly() {
        return new Harm(
                kind, attribute, detail, "possibly " + words + ", depending on a value known only after apply", backup);
    }

    /** Its entry in a lift's attributes. */
    String entry() {
        return detail.isEmpty() ? attribute : attribute + ": " + detail;
    }
}
