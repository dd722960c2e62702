package dev.holdpoint.cli.workstation;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.cli.doctor.DoctorChecks.Finding;
import dev.holdpoint.cli.doctor.OwnAccess;
import dev.holdpoint.core.approval.Person;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.SshPublicKey;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.settings.CanonicalSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * {@code doctor --workstation}: reports what an agent could do on this machine, where it would have all of the user's
 * credentials.
 */
public final class Workstation {
    private static final String DEVICE =
            "replace it on the roster with a hardware key (ssh-keygen -t ed25519-sk -O verify-required)";

    private final Login login;
    private final Optional<OwnAccess> cluster;

    /** @param cluster empty where there is no kubeconfig */
    public Workstation(Login login, Optional<OwnAccess> cluster) {
        this.login = login;
        this.cluster = cluster;
    }

    /**
     * What could not be looked at is among them, and is not well.
     *
     * @param given empty for the cluster's
     */
    public List<Finding> findings(Optional<Roster> given) {
        List<Finding> all = new ArrayList<>(credentials());
        Optional<OwnAccess> answering = cluster;
        try {
            all.addAll(cluster.map(OwnAccess::findings).orElse(List.of(Finding.well("there is no kubeconfig"))));
        } catch (Unavailable | Stalled e) {
            all.add(Finding.ill(e.getMessage(), "log in to the cluster as usual, and run this again"));
            answering = Optional.empty();
        }
        KeysAtHand keys = KeysAtHand.of(login);
        keys.unseen().forEach(what -> all.add(Finding.ill("not checked: " + what, "fix that, and run this again")));
        if (keys.places().isEmpty()) {
            all.add(Finding.well("no SSH key was found that signs without a passphrase"));
        } else if (given.isPresent()) {
            all.addAll(votes(given.get(), keys.places()));
        } else {
            all.addAll(votes(answering, keys.places()));
        }
        return all;
    }

    private List<Finding> credentials() {
        List<Finding> all = new ArrayList<>();
        for (Credentials kind : Credentials.values()) {
            List<String> places = kind.in(login);
            if (!places.isEmpty()) {
                String what =
                        "an agent finds credentials for " + kind.service() + " (" + String.join(", ", places) + ")";
                all.add(
                        kind == Credentials.FORGE
                                ? Finding.ill(
                                        what + ", and can push and merge as you",
                                        "give agents a token of their own, and let nobody push to a stack's base branch alone")
                                : Finding.ill(
                                        what + ", and can use them without Holdpoint",
                                        "make sure that they cannot change production, or log out before an agent works here"));
            }
        }
        return all.isEmpty()
                ? List.of(Finding.well("no credentials for a cloud or a Git host are in the usual variables and files"))
                : all;
    }

    private static List<Finding> votes(Optional<OwnAccess> cluster, Map<SshPublicKey, String> keys) {
        String why = "there is no kubeconfig";
        try {
            for (ApproverRoster object : cluster.map(OwnAccess::rosters).orElse(List.of())) {
                Optional<Roster> roster = new CanonicalSettings().roster(object).ok();
                if (roster.isPresent()) {
                    return votes(roster.get(), keys);
                }
            }
            why = cluster.isPresent() ? "the cluster has no valid roster" : why;
        } catch (Unavailable | Stalled e) {
            why = e.getMessage();
        }
        return List.of(Finding.ill(
                "the SSH keys here were not compared with a roster (" + why + ")", "name the roster: --roster FILE"));
    }

    private static List<Finding> votes(Roster roster, Map<SshPublicKey, String> keys) {
        List<Finding> all = new ArrayList<>();
        Set<String> voters = new TreeSet<>();
        for (Person person : roster.content().people()) {
            for (SshPublicKey key : person.keys().stream()
                    .map(Person.Key::key)
                    .filter(keys::containsKey)
                    .toList()) {
                if (key.type().onDevice()) {
                    all.add(Finding.well(person.name() + "'s key " + key.fingerprint()
                            + " signs only when somebody touches its device"));
                } else {
                    voters.add(person.name());
                    all.add(Finding.ill(
                            "an agent can " + powers(roster, person) + ": the key " + key.fingerprint() + " is "
                                    + keys.get(key),
                            DEVICE));
                }
            }
        }
        if (voters.size() > 1) {
            all.addFirst(Finding.ill(
                    "an agent here can approve as " + voters.size() + " people: " + String.join(", ", voters),
                    "take these keys off the roster: each person's key belongs on that person's device"));
        }
        return all.isEmpty() ? List.of(Finding.well("no SSH key that signs here is on the roster")) : all;
    }

    private static String powers(Roster roster, Person person) {
        return "approve as " + person.name() + " on "
                + person.stacks()
                        .map(names -> String.join(", ", new TreeSet<>(names)))
                        .orElse("every stack")
                + (roster.content().settingsSigners().contains(person.name()) ? ", and sign settings" : "");
    }
}
