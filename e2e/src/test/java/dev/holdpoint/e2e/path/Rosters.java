package dev.holdpoint.e2e.path;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.PersonKey;
import dev.holdpoint.api.PersonSpec;
import dev.holdpoint.devtools.demo.DemoPerson;
import dev.holdpoint.devtools.git.GitRole;
import dev.holdpoint.devtools.git.GitSite;
import java.util.List;
import java.util.stream.Stream;

/** The roster, as an installer changes it. */
final class Rosters {
    private Rosters() {}

    /** A roster with more people in it, signed as the roster in force asks, put in place by the installer. */
    static void welcome(TestInstallation place, String... people) {
        ApproverRoster roster =
                place.admin().resources(ApproverRoster.class).withName("people").require();
        for (String name : people) {
            GitSite.in(place.installed().installed().gitFolder()).user(name, GitRole.PERSON);
            PersonSpec like = roster.getSpec().people.getFirst();
            PersonSpec one = new PersonSpec();
            one.name = name;
            one.fullName = name;
            one.emails = List.of(name + "@shop.example");
            PersonKey key = new PersonKey();
            key.publicKey = person(place, name).publicKey();
            key.added = like.keys.getFirst().added;
            one.keys = List.of(key);
            roster.getSpec().people = Stream.concat(roster.getSpec().people.stream(), Stream.of(one))
                    .toList();
        }
        roster.getSpec().version++;
        SignedSettings.put(place, roster, signatures -> roster.getSpec().signatures = signatures);
    }

    /** One more key for somebody who is there, as old as the first. */
    static void giveKey(TestInstallation place, String name, String publicKey) {
        ApproverRoster roster =
                place.admin().resources(ApproverRoster.class).withName("people").require();
        PersonSpec person = roster.getSpec().people.stream()
                .filter(p -> p.name.equals(name))
                .findFirst()
                .orElseThrow();
        PersonKey key = new PersonKey();
        key.publicKey = publicKey;
        key.added = person.keys.getFirst().added;
        person.keys = Stream.concat(person.keys.stream(), Stream.of(key)).toList();
        roster.getSpec().version++;
        SignedSettings.put(place, roster, signatures -> roster.getSpec().signatures = signatures);
    }

    private static DemoPerson person(TestInstallation place, String name) {
        return DemoPerson.in(place.installed().installed().people(), name);
    }
}
