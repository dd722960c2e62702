package dev.holdpoint.cli.init;

import dev.holdpoint.api.StateCopiesSpec;
import dev.holdpoint.cli.UserError;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The flags of {@code init} that name the bucket for state copies. */
final class CopiesOptions {
    @Option(
            names = "--copies",
            paramLabel = "s3://BUCKET[/PREFIX]",
            description = "a bucket with object lock for encrypted copies of all states")
    private String location;

    @Option(names = "--copies-region", paramLabel = "REGION", description = "that bucket's region")
    private String region;

    @Option(names = "--copies-endpoint", paramLabel = "URL", description = "an S3-compatible store (default: AWS)")
    private String endpoint;

    @Option(
            names = "--copies-ca-file",
            paramLabel = "FILE",
            description = "PEM certificates of that store's private CA")
    private Path caFile;

    /** Empty without {@code --copies}. */
    Optional<StateCopiesSpec> spec(InitContext context) {
        if (location == null) {
            if (Stream.of(region, endpoint, caFile).anyMatch(flag -> flag != null)) {
                throw UserError.badInput("--copies-region, --copies-endpoint and --copies-ca-file need --copies");
            }
            return Optional.empty();
        }
        if (region == null) {
            throw UserError.badInput("--copies needs --copies-region; most stores other than AWS accept us-east-1");
        }
        return Optional.of(spec(context, location, () -> region(region)));
    }

    /** Asks a person for the bucket, because these stacks' states would otherwise exist only in the cluster. */
    Optional<StateCopiesSpec> ask(InitContext context, List<String> stacks) {
        if (stacks.isEmpty() || !context.asks()) {
            return Optional.empty();
        }
        context.say(
                "The production state of " + String.join(", ", stacks)
                        + " would be lost with the cluster. Holdpoint can copy it to a bucket with object lock (docs/operate/disaster-recovery.md).");
        return context.value(
                null,
                "Bucket for the copies, as s3://BUCKET[/PREFIX]",
                Optional.of("none"),
                "",
                answer -> Optional.of(answer)
                        .filter(it -> !it.equals("none"))
                        .map(it -> spec(context, it, () -> askRegion(context))));
    }

    private static String askRegion(InitContext context) {
        return context.value(null, "That bucket's region", Optional.empty(), "", CopiesOptions::region);
    }

    private static String region(String text) {
        return valid(text, "[a-z0-9][a-z0-9-]{0,62}", "--copies-region is like eu-central-1");
    }

    private StateCopiesSpec spec(InitContext context, String url, Supplier<String> bucketRegion) {
        String[] parts = url.replaceFirst("^s3://", "").replaceFirst("/+$", "").split("/", 2);
        String usage = "--copies is like s3://example-states/prod";
        StateCopiesSpec spec = new StateCopiesSpec();
        spec.bucket = valid(parts[0], "[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]", usage);
        spec.prefix = valid(parts.length > 1 ? parts[1] : null, "(?=.{1,256}$)[\\w-][\\w.-]*(/[\\w-][\\w.-]*)*", usage);
        spec.region = bucketRegion.get();
        spec.endpoint = valid(
                endpoint,
                "https://[A-Za-z0-9.-]{1,253}(:[0-9]{1,5})?/?",
                "--copies-endpoint is https://HOST or https://HOST:PORT");
        spec.caBundle = caFile == null ? null : context.certificates(caFile);
        return spec;
    }

    /** The error does not quote the value, because a URL may contain a password. */
    private static String valid(String value, String pattern, String otherwise) {
        if (value != null && !value.matches(pattern)) {
            throw UserError.badInputLine(otherwise);
        }
        return value;
    }
}
