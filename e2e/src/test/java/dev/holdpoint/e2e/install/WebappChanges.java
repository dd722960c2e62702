package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Everyday edits of {@code examples/webapp}, in order, each with what its review must show. */
public enum WebappChanges {
    IMAGE_TAG("Deploy release 1.5.0", "webapp:1.4.2", "webapp:1.5.0"),
    FIREWALL_ADDRESS("Allow SSH from the new office", "203.0.113.10/32", "198.51.100.24/32"),
    DATABASE_VERSION("Upgrade PostgreSQL to 15.13", "engine_version = \"15.12\"", "engine_version = \"15.13\""),
    LOG_RETENTION("Keep logs for 90 days", "retention_in_days = 30", "retention_in_days = 90"),
    NEW_QUEUE("Add a queue for emails", "aws_sqs_queue.emails", "webapp-emails"),
    RENAME("Rename the alert topic", "aws_sns_topic.topic", "aws_sns_topic.alerts"),
    MODULE_UPGRADE("Upgrade the network module", "1.0.0", "1.1.0", "module.network.aws_route_table.private"),
    SERVER_REMOVAL("Remove the bastion host", "aws_instance.bastion", "1 to destroy"),
    DATABASE_REMOVAL("Remove the database", "aws_db_instance.main");

    public final String title;
    private final String shown;

    WebappChanges(String title, String... shown) {
        this.title = title;
        this.shown = String.join("\n", shown);
    }

    public List<String> shown() {
        return shown.lines().toList();
    }

    /** Edits a copy of the example. */
    public void edit(Path root) throws IOException {
        switch (this) {
            case IMAGE_TAG -> replace(root.resolve("variables.tf"), "1\\.4\\.2", "1.5.0");
            case FIREWALL_ADDRESS -> replace(root.resolve("network.tf"), "203\\.0\\.113\\.10", "198.51.100.24");
            case DATABASE_VERSION -> replace(root.resolve("database.tf"), "15\\.12", "15.13");
            case LOG_RETENTION -> replace(root.resolve("monitoring.tf"), "days = 30", "days = 90");
            case NEW_QUEUE -> append(root.resolve("queues.tf"), """
                    resource "aws_sqs_queue" "emails" {
                      name = "${local.name}-emails"
                    }
                    """);
            case RENAME -> {
                replace(root.resolve("monitoring.tf"), "\\btopic\\b", "alerts");
                append(root.resolve("monitoring.tf"), """
                        moved {
                          from = aws_sns_topic.topic
                          to   = aws_sns_topic.alerts
                        }
                        """);
            }
            case MODULE_UPGRADE -> replace(root.resolve("network.tf"), "\"1\\.0\\.0\"", "\"1.1.0\"");
            case SERVER_REMOVAL -> Files.delete(root.resolve("bastion.tf"));
            case DATABASE_REMOVAL -> {
                Files.delete(root.resolve("database.tf"));
                replace(root.resolve("service.tf"), ".*\"DB_(HOST|PASSWORD)\".*\n", "");
            }
        }
    }

    static void replace(Path file, String pattern, String replacement) throws IOException {
        assertThat(file).content().containsPattern(pattern);
        Files.writeString(file, Files.readString(file).replaceAll(pattern, replacement));
    }

    private static void append(Path file, String block) throws IOException {
        Files.writeString(file, Files.readString(file) + "\n" + block);
    }
}
