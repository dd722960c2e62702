package dev.holdpoint.e2e.runner;

import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.install.ExampleWebapp;
import dev.holdpoint.e2e.aws.MotoAccount;
import dev.holdpoint.e2e.git.ModuleServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** A folder in which Terraform applies {@code examples/webapp} to a mock AWS. */
record WebappLaptop(ExampleWebapp webapp, Path laptop, MotoAccount aws, ModuleServer registry) {
    static final String PASSWORD = "plum-7c1e-harbour";
    static final String SESSION_KEY = "quartz-93ab-meadow";

    void publishModule(String version) throws IOException {
        for (Path file : configuration(webapp.moduleVersions().resolve(version))) {
            registry.release("network", version, file.getFileName().toString(), Files.readString(file));
        }
        registry.publish(ExampleWebapp.MODULE, version, registry.source("network", version));
    }

    /** Applies a copy of this configuration, and returns its state. */
    String apply(Path checkout) throws IOException {
        copy(checkout, laptop);
        run("\"$0\" apply -no-color -auto-approve");
        return Files.readString(laptop.resolve("terraform.tfstate"));
    }

    /** Plans the folder as it is, and returns the plan's JSON file. */
    Path plan() throws IOException {
        run("\"$0\" plan -no-color -out=plan && \"$0\" show -json plan >plan.json");
        return laptop.resolve("plan.json");
    }

    /** Without the caller's environment, no real credential reaches Terraform. */
    private void run(String commands) throws IOException {
        Files.writeString(laptop.resolve(".terraformrc"), webapp.cliConfiguration(registry.url("")));
        Path authority = Files.writeString(laptop.resolve("ca.pem"), registry.settings().caBundle);
        Command.of(
                        "env",
                        "-i",
                        "PATH=" + System.getenv("PATH"),
                        "HOME=" + laptop,
                        "SSL_CERT_FILE=" + authority,
                        "GIT_SSL_CAINFO=" + authority,
                        "AWS_ENDPOINT_URL=" + aws.endpoint,
                        "AWS_EC2_METADATA_DISABLED=true",
                        "AWS_ACCESS_KEY_ID=none",
                        "AWS_SECRET_ACCESS_KEY=none",
                        "TF_VAR_region=" + MotoAccount.REGION,
                        "TF_VAR_db_password=" + PASSWORD,
                        "TF_VAR_session_key=" + SESSION_KEY,
                        "sh",
                        "-c",
                        "\"$0\" init -no-color && " + commands,
                        webapp.terraform().toString())
                .in(laptop)
                .within(Duration.ofMinutes(15))
                .run();
    }

    static Path copy(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        for (Path file : configuration(from)) {
            Files.copy(file, to.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        }
        return to;
    }

    private static List<Path> configuration(Path module) throws IOException {
        try (Stream<Path> files = Files.list(module)) {
            return files.filter(file -> file.toString().endsWith(".tf")).toList();
        }
    }
}
