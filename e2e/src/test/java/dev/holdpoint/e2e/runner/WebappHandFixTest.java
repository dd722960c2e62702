package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.check.ReviewCommand;
import dev.holdpoint.devtools.cluster.Authority;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.install.ExampleWebapp;
import dev.holdpoint.e2e.aws.MotoAccount;
import dev.holdpoint.e2e.git.ModuleServer;
import dev.holdpoint.e2e.install.WebappChanges;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.EnumSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The AWS provider reports much drift in the first refresh after an apply. None of it may count as a hand fix when the everyday changes of
 * {@code examples/webapp} touch those resources.
 */
@Timeout(value = 20, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class WebappHandFixTest {
    private static final Path ROOT = Path.of(System.getProperty("holdpoint.root"));

    @Test
    void the_everyday_changes_undo_only_what_was_changed_by_hand(@TempDir Path folder) throws IOException {
        Cache cache = Cache.ofThisMachine();
        ExampleWebapp webapp = new ExampleWebapp(ROOT, cache, new Progress(System.out, cache));
        try (MotoAccount aws = new MotoAccount();
                ModuleServer registry =
                        new ModuleServer(folder.resolve("modules"), new Authority(folder.resolve("pki")))) {
            WebappLaptop laptop = new WebappLaptop(webapp, folder.resolve("laptop"), aws, registry);
            laptop.publishModule("1.0.0");
            laptop.publishModule("1.1.0");
            laptop.apply(webapp.files());
            aws.rds.modifyDBInstance(it ->
                    it.dbInstanceIdentifier("webapp").backupRetentionPeriod(30).applyImmediately(true));
            for (WebappChanges change : EnumSet.range(WebappChanges.IMAGE_TAG, WebappChanges.SERVER_REMOVAL)) {
                change.edit(laptop.laptop());
            }

            Path plan = Files.copy(
                    laptop.plan(), ROOT.resolve("e2e/target/webapp-plan.json"), StandardCopyOption.REPLACE_EXISTING);
            Cli review = Cli.run(new ReviewCommand(), plan.toString());

            assertThat(review.output().lines().filter(line -> line.endsWith("(`hand-fix-undone`)")))
                    .as(review.output())
                    .singleElement()
                    .asString()
                    .contains(
                            "aws_db_instance.main",
                            "`backup_retention_period` was changed from",
                            "to `30` outside Holdpoint");
        }
    }
}
