package dev.holdpoint.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaFieldAccess;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.holdpoint.api.ChangeSource;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.PullRequestSource;
import dev.holdpoint.api.UnappliedSource;
import dev.holdpoint.core.flow.AttestSnapshot;
import dev.holdpoint.core.flow.CommonFacts;
import dev.holdpoint.core.flow.ControllerSnapshot;
import dev.holdpoint.core.flow.RoundView;
import dev.holdpoint.core.flow.pullrequest.IntakeSnapshot;
import dev.holdpoint.core.flow.pullrequest.MergeSnapshot;
import dev.holdpoint.core.flow.pullrequest.PullRequestSnapshot;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.ports.run.Grants;
import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.ports.state.Plans;
import dev.holdpoint.ports.state.StateStore;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.RoleLookups;
import dev.holdpoint.reconcile.StatusWriter;
import dev.holdpoint.review.derive.VerdictFacts;
import java.lang.reflect.RecordComponent;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

class ArchitectureTest {
    private static final JavaClasses CODE = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(location -> !location.contains("-tests.jar"))
            .importPackages("dev.holdpoint");
    private static final JavaClasses PLANTED = new ClassFileImporter().importPackages("dev.holdpoint.planted");

    @Test
    void it_sees_the_code() {
        Set<String> packages =
                CODE.stream().map(type -> type.getPackageName().split("\\.")[2]).collect(Collectors.toSet());
        assertThat(packages).contains("api", "core", "app");
        assertThat(CODE).hasSizeGreaterThan(100);
    }

    @Test
    void only_one_class_outside_core_assembles_the_input_of_a_verdict() {
        assertThat(CODE.get(CheckInput.class).getMethodCallsToSelf().stream()
                        .filter(call -> call.getName().equals("of"))
                        .map(call -> call.getOriginOwner().getName())
                        .filter(name -> !name.startsWith("dev.holdpoint.core.")))
                .containsOnly(VerdictFacts.class.getName());
    }

    @Test
    void only_the_view_of_progress_reads_the_message_and_the_actor_of_a_change() {
        assertThat(CODE.get(ChangeStatus.class).getFieldAccessesToSelf().stream()
                        .filter(access -> access.getAccessType() == JavaFieldAccess.AccessType.GET
                                && Set.of("message", "nextActor", "waiting").contains(access.getName()))
                        .map(access -> access.getOriginOwner().getSimpleName()))
                .containsOnly("ChangeProgress", "WaitStatuses", "StatusWriter", "PrunedItemStore");
    }

    @Test
    void only_the_parser_and_the_creators_of_changes_access_a_source() {
        assertThat(Stream.of(ChangeSource.class, PullRequestSource.class, UnappliedSource.class)
                        .flatMap(source -> CODE.get(source).getFieldAccessesToSelf().stream())
                        .map(access -> outermost(access.getOriginOwner()).getSimpleName()))
                .as("other classes ask ChangeOrigin or ChangeOperation")
                .containsOnly(
                        "ChangeSpec",
                        "ChangeOrigin",
                        "ChangeOperation",
                        "PrunedItemStore",
                        "Proposer",
                        "EarlierProposals",
                        "Reapply",
                        "StateChanges",
                        "PullRequestPlanner",
                        "SourceChanges",
                        "UnappliedChangeFactory");
    }

    private static JavaClass outermost(JavaClass type) {
        return type.getEnclosingClass().map(ArchitectureTest::outermost).orElse(type);
    }

    @Test
    void no_record_in_a_snapshot_has_more_than_12_components() {
        Set<Class<?>> types = new HashSet<>();
        Stream.of(
                        ControllerSnapshot.class,
                        PullRequestSnapshot.class,
                        IntakeSnapshot.class,
                        MergeSnapshot.class,
                        AttestSnapshot.class)
                .forEach(snapshot -> collectFacts(snapshot, types));

        assertThat(types)
                .contains(
                        ControllerSnapshot.Planning.class,
                        ControllerSnapshot.Review.class,
                        CommonFacts.class,
                        AttestSnapshot.Ordered.class,
                        RoundView.class);
        assertThat(types)
                .filteredOn(type -> type.isRecord() && type.getRecordComponents().length > 12)
                .isEmpty();
    }

    @Test
    void the_observers_of_both_roles_get_no_port_that_writes_to_the_cluster() {
        Set<String> writing = Stream.of(
                        Ports.class,
                        Plans.class,
                        Grants.class,
                        Runs.class,
                        StateStore.class,
                        Changes.class,
                        StatusWriter.class)
                .map(Class::getName)
                .collect(Collectors.toSet());
        List<JavaClass> observers = CODE.stream()
                .filter(type -> type.getName().matches("dev\\.holdpoint\\.(controller|attestor)\\.\\w+Observer"))
                .toList();

        assertThat(observers).extracting(JavaClass::getSimpleName).contains("ControllerObserver", "AttestObserver");
        assertThat(observers.stream().flatMap(type -> type.getDirectDependenciesFromSelf().stream()))
                .noneMatch(use -> writing.contains(use.getTargetClass().getName()));
    }

    @Test
    void only_a_look_asks_for_cached_lookups() {
        assertThat(CODE.get(RoleLookups.class).getMethod("cached").getAccessesToSelf())
                .extracting(call -> call.getOrigin().getName())
                .containsOnly("look");
    }

    /** The type, its nested types and their components. */
    private static void collectFacts(Class<?> type, Set<Class<?>> found) {
        if (type.getName().startsWith("dev.holdpoint.") && found.add(type)) {
            Stream.concat(
                            Stream.of(type.getDeclaredClasses()),
                            Stream.ofNullable(type.getRecordComponents())
                                    .flatMap(Stream::of)
                                    .map(RecordComponent::getType))
                    .forEach(part -> collectFacts(part, found));
        }
    }

    @TestFactory
    Stream<DynamicTest> the_code_keeps() {
        return new ArchitectureRules("dev.holdpoint")
                .all().entrySet().stream()
                        .map(rule -> DynamicTest.dynamicTest(
                                rule.getKey(), () -> rule.getValue().check(CODE)));
    }

    @TestFactory
    Stream<DynamicTest> each_rule_finds_its_planted_violation() {
        return new ArchitectureRules("dev.holdpoint.planted")
                .all().entrySet().stream()
                        .map(rule -> DynamicTest.dynamicTest(
                                rule.getKey(),
                                () -> assertThat(rule.getValue()
                                                .evaluate(PLANTED)
                                                .getFailureReport()
                                                .getDetails())
                                        .as("a planted violation of: %s", rule.getKey())
                                        .isNotEmpty()));
    }

    /** A rule with two halves still finds something when one of them was lost: each planted class has one violation. */
    @TestFactory
    Stream<DynamicTest> each_planted_violation_is_found() {
        String found = new ArchitectureRules("dev.holdpoint.planted")
                .all().values().stream()
                        .flatMap(rule -> rule.evaluate(PLANTED).getFailureReport().getDetails().stream())
                        .collect(Collectors.joining("\n"));
        return PLANTED.stream()
                // An interface only holds others together.
                .filter(type -> !type.isInterface())
                .map(type -> DynamicTest.dynamicTest(
                        type.getSimpleName(), () -> assertThat(found).contains("<" + type.getName())));
    }
}
