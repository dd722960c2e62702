package dev.holdpoint.core.ledger;

import dev.holdpoint.core.apply.RecoveryPoint;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.core.verdict.dataloss.DataKind;
import dev.holdpoint.core.verdict.dataloss.DataResource;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The recovery point that the attestor saw for one resource before it numbered the order that destroys it.
 *
 * @param resource the resource's ARN
 * @param id AWS's unique ID of the resource, or {@code -}
 * @param point the recovery point's ARN
 */
public record RecoveryEvidence(String address, String resource, String region, String id, String point, Instant taken) {
    /** The attachment of an approval. */
    static final String FILE = "recovery-points.txt";

    private static final int MAX_TEXT = 512;
    private static final String NO_ID = "-";
    private static final Pattern BLOCK = Pattern.compile(
            "Address: (.+)\nResource: (.+)\nRegion: (.+)\nResource-ID: (.+)\nRecovery-Point: (.+)\nTaken: (.+)\n",
            Pattern.UNIX_LINES);

    /** @param point complete, so that its time is known */
    public static RecoveryEvidence of(DataResource resource, RecoveryPoint point) {
        return new RecoveryEvidence(
                line(resource.address()),
                resource.publish(resource.arn()),
                resource.publish(resource.region()),
                resource.id().isEmpty() ? NO_ID : resource.publish(resource.id()),
                line(resource.publish(point.arn())),
                point.taken().orElseThrow().truncatedTo(ChronoUnit.SECONDS));
    }

    private static String line(String text) {
        return Excerpt.marked(text.replaceAll("\\p{Cntrl}", " "), MAX_TEXT);
    }

    /** The resource, to look it up again; empty if its ARN was withheld. */
    public Optional<DataResource> dataResource() {
        return DataKind.ofArn(resource)
                .map(kind -> new DataResource(kind, address, resource, region, id.equals(NO_ID) ? "" : id, false));
    }

    static byte[] render(List<RecoveryEvidence> all) {
        return all.stream()
                .map(it -> "Address: " + it.address + "\nResource: " + it.resource + "\nRegion: " + it.region
                        + "\nResource-ID: " + it.id + "\nRecovery-Point: " + it.point + "\nTaken: " + it.taken + "\n")
                .collect(Collectors.joining("\n"))
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Empty if the entry has no such attachment. */
    static List<RecoveryEvidence> read(FactReader in) {
        return in.optionalAttachment(FILE).map(RecoveryEvidence::parse).orElse(List.of());
    }

    private static List<RecoveryEvidence> parse(byte[] bytes) {
        List<RecoveryEvidence> all = new ArrayList<>();
        Matcher block = BLOCK.matcher(new String(bytes, StandardCharsets.UTF_8));
        while (block.find()) {
            all.add(new RecoveryEvidence(
                    block.group(1),
                    block.group(2),
                    block.group(3),
                    block.group(4),
                    block.group(5),
                    Instant.parse(block.group(6))));
        }
        FactReader.demand(
                !all.isEmpty() && Arrays.equals(render(all), bytes), "its attachment " + FILE + " is malformed");
        return all;
    }
}
