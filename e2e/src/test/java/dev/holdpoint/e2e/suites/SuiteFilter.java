package dev.holdpoint.e2e.suites;

import java.util.Set;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.launcher.PostDiscoveryFilter;

/** Keeps the tests of the run or suite that the POM selects. The others are removed at discovery, so they do not count as skipped. */
public final class SuiteFilter implements PostDiscoveryFilter {
    private final String suite;
    private final String part;
    private final SuiteList list;
    private final Set<String> passed;

    public SuiteFilter() {
        this(System.getProperty("e2e.suite", ""), System.getProperty("holdpoint.part", ""), new PassedTests().read());
    }

    /**
     * @param part one of {@link SuiteList#PARTS}, or empty for the whole suite
     * @param passed the tests that a resumed run leaves out
     */
    SuiteFilter(String suite, String part, Set<String> passed) {
        if (!part.isEmpty() && !SuiteList.PARTS.contains(part)) {
            throw new IllegalArgumentException(
                    "holdpoint.part: expected one of " + SuiteList.PARTS + ", found: " + part);
        }
        this.part = part;
        this.passed = passed;
        this.suite = suite;
        this.list = suite.isEmpty() ? SuiteList.parse("") : SuiteList.read();
    }

    @Override
    public FilterResult apply(TestDescriptor descriptor) {
        return FilterResult.includedIf(suite.isEmpty()
                || descriptor
                        .getSource()
                        .flatMap(TestMethod::of)
                        .map(test -> list.runs(suite, test)
                                && (part.isEmpty() || part.equals(list.partOf(test)))
                                && !passed.contains(PassedTests.key(test)))
                        .orElse(true));
    }
}
