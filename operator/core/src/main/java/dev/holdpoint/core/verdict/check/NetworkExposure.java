package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.scan.DeclaredResource;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.attributes.ComparisonBudget;
import dev.holdpoint.core.verdict.attributes.VisibilityKeywords;
import dev.holdpoint.core.verdict.catalog.Exposed;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.catalog.Traits;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.UnknownNames;
import dev.holdpoint.core.verdict.network.InferredIngress;
import dev.holdpoint.core.verdict.network.IngressRules;
import dev.holdpoint.core.verdict.network.JoinedSecurityGroups;
import dev.holdpoint.core.verdict.network.SecurityGroups;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Flags resources that become reachable from the Internet. */
final class NetworkExposure implements Check {
    static final Rule RULE = new Rule(
            "network-exposure",
            Rule.Group.EXPOSURE,
            "a firewall admits at least as many public addresses as a /8, in one rule or in several together; or a"
                    + " resource gets a public address or endpoint; or a data store joins another security group; or a"
                    + " replica, restored copy, mount target or proxy joins a group that the plan does not create. Exposure"
                    + " that existed before is not reported again",
            "ask, high",
            "Scanners find anything exposed to the Internet quickly, and try passwords and known exploits on it.");

    /** Two things that are not known yet may be one. */
    private static final String NOT_KNOWN = "";

    /** By these a cloud calls an account; nobody chooses them. */
    private static final Set<String> GIVEN = Set.of("arn", "email", "unique_id", "principal_id");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        List<Finding> found = new ArrayList<>();
        Map<String, List<Part>> parts = new TreeMap<>();
        ComparisonBudget effort = new ComparisonBudget(seen.classified().size());
        SecurityGroups groups = new SecurityGroups(seen);
        for (ClassifiedChange one : seen.arriving()) {
            Traits traits = one.facts().traits();
            Value before = one.action().before().bare();
            Value after = seen.chosen(one);
            IngressRules old = IngressRules.before(effort, traits.ingresses(), one.stood(), after);
            IngressRules now = IngressRules.of(effort, traits.ingresses(), after);
            String opened = saw(traits, now, old);
            if (!opened.isEmpty()) {
                found.add(open(one, opened));
            } else {
                traits.ingresses().stream()
                        .filter(ingress -> !ingress.of().isEmpty())
                        .forEach(ingress -> parts.computeIfAbsent(
                                        after.at(ingress.of())
                                                .getFirst()
                                                .plain()
                                                .orElse(NOT_KNOWN),
                                        name -> new ArrayList<>())
                                .add(new Part(one, old, now)));
            }
            Map<String, String> exposed = Exposed.of(traits.exposures(), one.stood(), after);
            exposed.entrySet()
                    .removeIf(word -> word.getValue().equals(Exposed.UNKNOWN) && isSomebody(seen, one, word.getKey()));
            VisibilityKeywords.of(seen.terms().catalog(), one.facts().forGenericChecks(), before, after)
                    .forEach(exposed::putIfAbsent);
            exposed.forEach(
                    (path, value) -> found.add(
                            RULE.ask(Tier.HIGH)
                                    .at(one.action())
                                    .saw("`" + path + "` "
                                            + (value.equals(Exposed.UNKNOWN)
                                                    ? "is known only after apply, so the plan does not show whether it can be reached from outside."
                                                    : Exposed.becomes(value) + ", so it can be reached from outside."))
                                    .approvers(
                                            "Ask who needs outside access. A private address behind a load balancer or VPN is usually enough.")));
            found.addAll(byName(one, before, after));
            found.addAll(joined(seen, groups, one, before, after));
        }
        parts.values().forEach(together -> found.addAll(together(effort, together)));
        return found;
    }

    /**
     * What is known only after apply is the name that a cloud gives to an account of the configuration. What people call an
     * account may be {@code allUsers}.
     */
    private static boolean isSomebody(CheckInput seen, ClassifiedChange one, String path) {
        return UnknownNames.only(seen, one, path, name -> isGivenName(seen, name));
    }

    private static boolean isGivenName(CheckInput seen, DeclaredResource.Named name) {
        String type = Address.type(name.resource());
        boolean account = seen.terms().catalog().facts(type, name.resource()).holds() == Holds.IDENTITY;
        return account
                && UnknownNames.isGiven(seen, name)
                && (GIVEN.contains(name.attribute())
                        || (type.equals("google_service_account")
                                && name.attribute().equals("member")));
    }

    /** What no catalog says is a door, and is called like one. */
    private static List<Finding> byName(ClassifiedChange one, Value before, Value after) {
        List<String> opened = InferredIngress.opened(one.facts().forGenericChecks(), before, after).stream()
                .map(path -> "`" + FindingPhrases.place(path) + "`")
                .toList();
        return opened.isEmpty()
                ? List.of()
                : List.of(RULE.ask(Tier.HIGH)
                        .at(one.action())
                        .saw("access is opened to everyone by " + FindingPhrases.first(opened) + ".")
                        .approvers(
                                "Ask who needs access, and allow only their names or networks.",
                                "If it must be public, ask what is behind it and who patches it."));
    }

    /**
     * Of things that are there, and of those that serve data from their first moment. Every other new one joins some group while
     * it is empty, and what is replaced is asked about for its loss.
     */
    private static List<Finding> joined(
            CheckInput seen, SecurityGroups groups, ClassifiedChange one, Value before, Value after) {
        boolean holds = one.judgedAs() == Effect.UPDATE && one.facts().holds().stateful();
        if (!holds && !JoinedSecurityGroups.serves(one.facts().traits(), after)) {
            return List.of();
        }
        String group = one.judgedAs() == Effect.CREATE
                ? "a security group that this plan does not create"
                : "another security group";
        List<Finding> found = new ArrayList<>();
        for (JoinedSecurityGroups.Joined list :
                JoinedSecurityGroups.joined(seen.terms().catalog(), before, after)) {
            String place = "`" + FindingPhrases.place(list.path()) + "`";
            if (list.surely()
                    || !UnknownNames.only(seen, one, list.path(), name -> groups.isNewOr(name, list.before()))) {
                found.add(
                        RULE.ask(Tier.HIGH)
                                .at(one.action())
                                .saw("it joins " + group + " by " + place + ", so anyone that group admits can reach "
                                        + (holds ? "its data." : "the data that it serves."))
                                .approvers(
                                        "Look up all rules of that group, including those from other stacks; this plan may not show them."));
            } else if (seen.source().isEmpty()) {
                found.add(
                        RULE.note(Tier.NONE)
                                .at(one.action())
                                .saw(Finding.NOT_CHECKED + "whether " + place
                                        + " adds another security group (needs `--base` and `--head`).")
                                .because("Only the configuration shows this.")
                                .requester(
                                        "Give the configuration before and after the change as well (`--base DIR --head DIR`)."));
            }
        }
        return found;
    }

    /** One rule of a firewall that is a thing of its own. */
    private record Part(ClassifiedChange one, IngressRules before, IngressRules after) {}

    /** Rules that are harmless alone and open the world together. */
    private static List<Finding> together(ComparisonBudget effort, List<Part> parts) {
        String opened = saw(
                parts.getFirst().one().facts().traits(),
                IngressRules.together(effort, parts.stream().map(Part::after).toList()),
                IngressRules.together(effort, parts.stream().map(Part::before).toList()));
        return opened.isEmpty()
                ? List.of()
                : List.of(open(
                        parts.getFirst().one(),
                        opened + ", by " + FindingPhrases.count(parts.size(), "rule", "rules")
                                + " of one firewall together"));
    }

    /** Who may come in from now on, and where; empty when nobody new may. */
    private static String saw(Traits traits, IngressRules now, IngressRules old) {
        return now.wider(old)
                .map(opened -> saw(traits, now, opened))
                .orElse("the plan has too many firewall rules to compare; read this one to see whom it admits");
    }

    private static String saw(Traits traits, IngressRules now, List<IngressRules.Opening> opened) {
        return Stream.of(
                        told(traits, "the whole Internet", opened, one -> one.isKnown() && now.toEverybody(one)),
                        told(
                                traits,
                                "a large part of the Internet",
                                opened,
                                one -> one.isKnown() && !now.toEverybody(one)),
                        told(traits, "sources known only after apply", opened, one -> !one.isKnown()))
                .filter(words -> !words.isEmpty())
                .collect(Collectors.joining("; "));
    }

    private static String told(
            Traits traits, String who, List<IngressRules.Opening> opened, Predicate<IngressRules.Opening> which) {
        List<String> where = opened.stream()
                .filter(which)
                .map(IngressRules.Opening::what)
                .distinct()
                .toList();
        if (where.isEmpty()) {
            return "";
        }
        if (traits.ingresses().stream()
                .anyMatch(ingress ->
                        !ingress.ports().isEmpty() || !ingress.protocol().isEmpty())) {
            return "opens " + FindingPhrases.first(where) + " to " + who;
        }
        // An allow list of a database or an API says nothing about ports.
        Traits.Ingress list = traits.ingresses().getFirst();
        String setting =
                (list.in().isEmpty() ? "" : list.in() + ".") + list.sources().getFirst();
        return list.endpoint().isEmpty()
                ? "allows access from " + who
                : "opens " + list.endpoint() + " to " + who + "; `" + setting + "` limits who can reach it";
    }

    private static Finding open(ClassifiedChange one, String saw) {
        return RULE.ask(Tier.HIGH)
                .at(one.action())
                .saw(saw + ".")
                .approvers(
                        "Ask who needs access, and allow only their network: a load balancer, a VPN, an office.",
                        "If it must be public, ask what is behind it and who patches it.");
    }
}
