package dev.holdpoint.admission.policy;

import java.util.List;

/**
 * One ValidatingAdmissionPolicy with {@code failurePolicy: Fail}, and a binding that denies and audits.
 *
 * @param id its id in lower case, such as {@code a1}; the object's name is {@code holdpoint-a1}
 * @param stops what it prevents, in one sentence
 * @param namespaces the namespaces that it matches, for namespaced kinds; empty for all. The API server itself sets the
 *     label {@code kubernetes.io/metadata.name}, so nobody can escape a policy by relabelling, and requests in other
 *     namespaces cost nothing
 * @param resources the resources that it matches
 * @param when conditions that must all hold for a request to be judged; an error in one denies
 * @param variables named expressions, each may use those before it
 * @param validations what must be true, each with the message for a denial
 */
public record AdmissionPolicy(
        String id,
        String stops,
        List<String> namespaces,
        List<Resources> resources,
        List<Named> when,
        List<Named> variables,
        List<Validation> validations) {
    public AdmissionPolicy {
        namespaces = List.copyOf(namespaces);
        resources = List.copyOf(resources);
        when = List.copyOf(when);
        variables = List.copyOf(variables);
        validations = List.copyOf(validations);
    }

    /** A rule that judges every request on its resources. */
    static AdmissionPolicy always(
            String id, String stops, List<Resources> resources, List<Named> variables, List<Validation> validations) {
        return new AdmissionPolicy(id, stops, List.of(), resources, List.of(), variables, validations);
    }

    /** The same for these namespaces alone. */
    AdmissionPolicy in(List<String> places) {
        return new AdmissionPolicy(id, stops, places, resources, when, variables, validations);
    }

    /** The same for requests of which this is true. */
    AdmissionPolicy when(String name, String cel) {
        return new AdmissionPolicy(
                id, stops, namespaces, resources, List.of(new Named(name, cel)), variables, validations);
    }

    /** Name of the policy and of its binding; a denial carries it. */
    public String name() {
        return "holdpoint-" + id;
    }

    /** Resources of one API group with the operations that are judged. Plurals; subresources as {@code pods/exec}. */
    public record Resources(String group, List<String> plurals, List<String> operations) {
        public Resources {
            plurals = List.copyOf(plurals);
            operations = List.copyOf(operations);
        }
    }

    /** A CEL expression with a name. */
    public record Named(String name, String cel) {}

    /** A CEL expression that must be true, and what a person is told when it is not. */
    public record Validation(String cel, String message) {}
}
