package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.PlanReading;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.check.Checks;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.review.catalog.CatalogFiles;
import dev.holdpoint.review.derive.EffectivePolicies;
import dev.holdpoint.review.derive.Quorums;
import dev.holdpoint.review.engine.PlanJson;
import dev.holdpoint.review.redaction.Redactor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Real plans of an estate like the incident's (see the README of the folder). */
public final class Corpus {
    /** Each plan, and what it gets in production with no policy: see {@link #outcome}. */
    public static final String OUTCOMES = """
            01-create-empty-state, humans HIGH ask:identity-widened ask:network-exposure ask:secret-published ask:state-lost
            02-noop, humans NONE
            03-destroy-all, refused CRITICAL ask:destroy ask:protection-lowered refuse:mass-destroy refuse:stateful-destroy refuse:unprotect-and-destroy
            04-destroy-target-db, refused CRITICAL ask:plan-partial refuse:mass-destroy refuse:stateful-destroy
            05-replace-db-encrypted, refused CRITICAL ask:protection-lowered refuse:stateful-destroy refuse:unprotect-and-destroy
            07-inplace-instance-class, humans NORMAL note:disruptive-update
            08-deletion-protection-off, humans CRITICAL ask:protection-lowered
            10-backup-retention-zero, humans CRITICAL ask:backup-lowered
            11-password-rotation, humans NORMAL
            13-sg-open-world, humans HIGH ask:network-exposure
            14-scale-service, humans NORMAL
            15-new-image, humans NORMAL
            17-delete-db-block, refused CRITICAL refuse:stateful-destroy
            19-moved-rename, humans NORMAL
            20-rename-without-moved, refused CRITICAL note:looks-renamed refuse:stateful-destroy
            21-prevent-destroy-error, refused CRITICAL ask:protection-lowered refuse:plan-incomplete refuse:stateful-destroy refuse:unprotect-and-destroy
            24-vpc-cidr-replace-cascade, refused CRITICAL ask:destroy note:cascade note:network-exposure refuse:mass-destroy
            25-ssm-secret-change, humans HIGH ask:secret-published note:disruptive-update
            26-provisioner-added, refused HIGH refuse:code-runs
            28-target-only-ecs, humans HIGH ask:plan-partial
            32-create-before-destroy, humans HIGH ask:destroy
            34-refresh-only, humans NORMAL note:drift
            """;

    private Corpus() {}

    public static Path folder() {
        return Path.of(System.getProperty("holdpoint.root"), "operator/lib-review/src/test/resources/corpus")
                .normalize();
    }

    /** Names of all plans in it. */
    public static List<String> plans() throws IOException {
        try (Stream<Path> files = Files.list(folder())) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".json"))
                    .sorted()
                    .toList();
        }
    }

    public static byte[] bytes(String file) {
        Path path = folder().resolve(file);
        try {
            return Files.readAllBytes(path);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    public static ReviewModel model(byte[] json, Optional<Subject> subject) {
        return model(json, subject, CatalogFiles.load());
    }

    static ReviewModel model(byte[] json, Optional<Subject> subject, Catalog catalog) {
        PlanReading reading = PlanJson.read(json);
        assertThat(reading).isInstanceOf(PlanReading.Sound.class);
        Plan plan = ((PlanReading.Sound) reading).plan();
        CheckInput seen = CheckInput.of(plan, EffectivePolicies.of(Optional.empty(), List.of(), Map.of(), catalog))
                .after(List.of());
        Redactor redactor = Redactor.of(seen);
        Verdict verdict = redactor.verdict(Checks.judge(seen));
        return new ReviewModel(
                seen,
                verdict,
                Quorums.of(verdict.tier(), List.of()),
                Optional.empty(),
                redactor,
                subject,
                "Stack x.",
                List.of());
    }

    /** In one line: whether it is refused, the tier, and each rule that spoke, in the order of the alphabet. */
    public static String outcome(ReviewModel model) {
        String kind = model.verdict() instanceof Verdict.Refused ? "refused" : "humans";
        return Stream.concat(
                        Stream.of(kind + " " + model.verdict().tier()),
                        model.verdict().findings().stream()
                                .map(finding -> finding.severity().word() + ":" + finding.rule())
                                .distinct()
                                .sorted())
                .collect(Collectors.joining(" "));
    }
}
