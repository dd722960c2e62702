package dev.holdpoint.review.text;

import dev.holdpoint.core.verdict.Finding;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Findings that differ only in their addresses. Text for people states them once; JSON keeps one for each address.
 *
 * @param findings in the verdict's order; not empty
 */
public record EqualFindings(List<Finding> findings) {
    public EqualFindings {
        findings = List.copyOf(findings);
    }

    /** Each group takes the place of its first finding. */
    public static List<EqualFindings> in(List<Finding> findings) {
        Map<List<Object>, List<Finding>> groups = new LinkedHashMap<>();
        for (Finding it : findings) {
            groups.computeIfAbsent(
                            List.of(
                                    it.rule(),
                                    it.severity(),
                                    it.tier(),
                                    it.address().isEmpty(),
                                    it.saw(),
                                    it.why(),
                                    it.nextActor()),
                            any -> new ArrayList<>())
                    .add(it);
        }
        return groups.values().stream().map(EqualFindings::new).toList();
    }

    public Finding first() {
        return findings.getFirst();
    }

    public List<String> addresses() {
        return findings.stream().map(Finding::address).distinct().toList();
    }

    /** The same findings, apart where the next steps differ. */
    public List<EqualFindings> byRemedy() {
        return findings.stream()
                .collect(Collectors.groupingBy(Finding::remedy, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(EqualFindings::new)
                .toList();
    }
}
