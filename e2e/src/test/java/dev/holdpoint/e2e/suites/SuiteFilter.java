package dev.holdpoint.e2e.suites;

import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.launcher.PostDiscoveryFilter;

/** Keeps the tests of the suite that the POM selects. The others are removed at discovery, so they do not count as skipped. */
public final class SuiteFilter implements PostDiscoveryFilter {
    private final String suite;
    private final SuiteList list;

    public SuiteFilter() {
        this(System.getProperty("e2e.suite", ""));
    }

    SuiteFilter(String suite) {
        this.suite = suite;
        this.list = suite.isEmpty() ? SuiteList.parse("") : SuiteList.read();
    }

    @Override
    public FilterResult apply(TestDescriptor descriptor) {
        return FilterResult.includedIf(suite.isEmpty()
                || descriptor
                        .getSource()
                        .flatMap(TestMethod::of)
                        .map(test -> list.runs(suite, test))
                        .orElse(true));
    }
}
