package dev.holdpoint.e2e.suites;

import com.google.common.xml.XmlEscapers;
import dev.holdpoint.devtools.cluster.TextFile;
import java.nio.file.Path;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Reports a class that is skipped by an assumption in {@code @BeforeAll}. Surefire's own report shows no skip for such a class. */
public final class SetupSkipReporter implements TestExecutionListener {
    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.ABORTED
                && test.getSource().orElse(null) instanceof ClassSource source) {
            String name = source.getClassName();
            String reason = result.getThrowable().map(Throwable::getMessage).orElse("no reason given");
            TextFile.write(
                    Path.of("target/surefire-reports/TEST-" + name + "-setup.xml"),
                    "<testsuite name='%s'><testcase classname='%s' name='*'><skipped message='%s'/></testcase></testsuite>"
                            .formatted(
                                    name,
                                    name,
                                    XmlEscapers.xmlAttributeEscaper().escape(reason)));
        }
    }
}
