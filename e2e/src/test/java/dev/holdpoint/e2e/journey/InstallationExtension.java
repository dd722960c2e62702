package dev.holdpoint.e2e.journey;

import dev.holdpoint.e2e.suites.SharedCluster;
import java.io.IOException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/** Gives journeys the {@link SharedInstallation}, and describes the cluster when one fails. */
final class InstallationExtension extends SharedCluster<SharedInstallation> implements TestExecutionExceptionHandler {
    InstallationExtension() {
        super(SharedInstallation.class);
    }

    @Override
    protected SharedInstallation start(ExtensionContext context) throws IOException {
        return SharedInstallation.start();
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        running(context).ifPresent(installation -> installation.site().describe());
        throw failure;
    }
}
