package dev.holdpoint.e2e.suites;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectPackage;

import dev.holdpoint.devtools.cluster.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Compares {@code e2e/suites.txt} with the tests that JUnit discovers. */
class SuiteListTest {
    private static final SuiteList LIST = SuiteList.read();
    private static final List<TestMethod> ALL = discover("");

    private static List<TestMethod> discover(String suite) {
        return discover(suite, "");
    }

    /** Collects in a filter, because the finished plan omits the methods of a parameterized class. */
    private static List<TestMethod> discover(String suite, String part) {
        List<TestMethod> found = new ArrayList<>();
        SuiteFilter filter = new SuiteFilter(suite, part, Set.of());
        PostDiscoveryFilter collector = test -> {
            FilterResult result = filter.apply(test);
            if (result.included()) {
                test.getSource().flatMap(TestMethod::of).ifPresent(found::add);
            }
            return result;
        };
        LauncherFactory.create(LauncherConfig.builder()
                        .enablePostDiscoveryFilterAutoRegistration(false)
                        .build())
                .discover(LauncherDiscoveryRequestBuilder.request()
                        .selectors(selectPackage("dev.holdpoint.e2e"))
                        .filters(ClassNameFilter.includeClassNamePatterns(".*Test"), collector)
                        .build());
        return found;
    }

    private static boolean runsByDefault(TestMethod test) {
        return SuiteList.DEFAULT_RUN.stream().anyMatch(suite -> LIST.runs(suite, test));
    }

    @Test
    void every_test_has_a_suite() {
        assertThat(ALL).isNotEmpty();
        assertThat(ALL.stream().filter(test -> LIST.entryOf(test).isEmpty()).map(TestMethod::name))
                .as("tests to add to e2e/suites.txt")
                .isEmpty();
        TextFile.write(
                SuiteList.ROOT.resolve("e2e/target/suites.tsv"),
                ALL.stream()
                        .flatMap(test -> LIST.entryOf(test).stream()
                                .map(entry -> entry.run() + "\t" + entry.needs() + "\t" + test.name() + "\n"))
                        .sorted()
                        .collect(Collectors.joining()));
    }

    /** Otherwise a renamed test would silently leave CI. */
    @Test
    void every_pattern_matches_a_test() {
        assertThat(LIST.entries()).allMatch(entry -> ALL.stream().anyMatch(entry::matches));
    }

    @Test
    void the_default_stage_has_the_attacks_and_the_journey_but_no_fast_or_long_test() {
        assertThat(discover("default"))
                .extracting(test -> test.type().getSimpleName())
                .contains("ApiProfileTest", "MainPathTest")
                .doesNotContain("SuiteListTest", "FirstChangeTest", "MutantsTest");
        assertThat(discover("integration"))
                .noneMatch(SuiteListTest::runsByDefault)
                .extracting(test -> test.type().getSimpleName())
                .contains("ForgedPlanTest", "KubeStateStoreTest", "FirstChangeTest")
                .doesNotContain("StaticProfileTest", "MutantsTest", "StackInputsRunTest");
    }

    @Test
    void each_integration_test_is_in_exactly_one_part() {
        List<TestMethod> clusters = discover("integration", "clusters");
        List<TestMethod> others = discover("integration", "others");

        assertThat(Stream.concat(clusters.stream(), others.stream())
                        .map(TestMethod::name)
                        .sorted()
                        .toList())
                .isEqualTo(ALL.stream()
                        .filter(test -> LIST.runs("integration", test))
                        .map(TestMethod::name)
                        .sorted()
                        .toList());
        assertThat(clusters)
                .extracting(test -> test.type().getSimpleName())
                .contains("KubeStateStoreTest", "FirstChangeTest");
        assertThat(others)
                .extracting(test -> test.type().getSimpleName())
                .contains("ForgedPlanTest", "GiteaForgeTest", "GitHubForgeTest");
        assertThatThrownBy(() -> discover("integration", "pods")).hasMessageContainingAll("clusters", "found: pods");
    }

    @Test
    void every_journey_has_a_test_in_ci() {
        assertThat(ALL.stream()
                        .filter(test -> test.name().startsWith("journey/"))
                        .collect(Collectors.groupingBy(TestMethod::type)))
                .isNotEmpty()
                .allSatisfy((journey, tests) -> assertThat(tests).anyMatch(test -> LIST.runs("integration", test)));
    }

    @Test
    void every_case_of_every_forge_contract_runs_in_ci_on_some_forge() {
        assertThat(ALL.stream()
                        .filter(test ->
                                test.method().getDeclaringClass().getName().matches(".*\\.forge\\.\\w+Contract"))
                        .collect(Collectors.groupingBy(TestMethod::method)))
                .isNotEmpty()
                .allSatisfy((method, tests) -> assertThat(tests).anyMatch(test -> LIST.runs("integration", test)));
    }

    @Test
    void ci_installs_on_pods_only_once() {
        assertThat(ALL)
                .filteredOn(test -> LIST.entryOf(test)
                        .filter(entry -> SuiteList.CI.contains(entry.run())
                                && entry.needs().equals("pods"))
                        .isPresent())
                .extracting(TestMethod::name)
                .allMatch(name -> name.startsWith("journey/") || name.startsWith("cluster/"));
    }

    /** The nightly workflow runs the suites, so a test outside CI that had none would never run there. */
    @Test
    void the_released_suites_select_tests_and_cover_the_long_runs() {
        List<String> released = List.of("""
                default admission agents aws cdk corpus crash-apply crash-apply-pod crash-plan crash-repeated demo
                engines fuzz git-accidents gitea gitea-approval gitea-stacks github gitlab incidents install integration
                maintenance mutants mutants-other network-policies observe old-kubernetes on-call pods pods-adopt
                pods-approval pods-downloads pods-failures pods-incidents pods-settings pods-stacks providers recovery
                release settings static-profile team tools upgrade webapp
                """.strip().split("\\s+"));

        assertThat(released).allMatch(suite -> ALL.stream().anyMatch(test -> LIST.runs(suite, test)));
        assertThat(LIST.entries())
                .filteredOn(entry -> entry.isIn("release-run") || entry.isIn("exhaustive-run"))
                .noneMatch(entry -> entry.suites().contains("-"));
    }

    @Test
    void the_default_run_needs_no_root() {
        assertThat(LIST.entries())
                .filteredOn(entry -> SuiteList.DEFAULT_RUN.contains(entry.run()))
                .noneMatch(entry -> entry.needs().equals("pods"));
    }

    @Test
    void without_a_conda_client_programs_are_compiled_only_on_request() {
        ToolsCondition condition = new ToolsCondition();
        for (TestMethod test : ALL.stream().filter(SuiteListTest::runsByDefault).toList()) {
            var methods = ToolsCondition.testsOf(test.type());
            assertThat(condition.skips(Map.of(), test.type(), methods))
                    .as(test.name())
                    .isEqualTo(LIST.runs("default", test));
            assertThat(condition.skips(Map.of("HOLDPOINT_TOOLS", "go"), test.type(), methods))
                    .isFalse();
        }
    }

    @Test
    void a_sampled_test_is_repeated_in_its_long_suite() {
        assertThat(ALL)
                .filteredOn(test -> test.name().startsWith("attacks/RulesTakenAwayTest#"))
                .isNotEmpty()
                .allMatch(test -> LIST.runs("integration", test)
                        && LIST.runs("admission", test)
                        && LIST.runs("exhaustive-run", test));
    }

    @Test
    void the_declared_need_covers_the_servers_that_extensions_start() {
        Map<String, String> servers = Map.of(
                "MinioExtension",
                "mock-cloud",
                "GiteaExtension",
                "gitea",
                "ClusterExtension",
                "api-server",
                "PathExtension",
                "pods",
                "InstallationExtension",
                "pods");
        for (TestMethod test : ALL) {
            LIST.entryOf(test)
                    .ifPresent(entry -> assertThat(test.annotations(ExtendWith.class)
                                    .flatMap(with -> Stream.of(with.value()))
                                    .map(extension -> servers.getOrDefault(extension.getSimpleName(), "nothing")))
                            .as("%s needs more than '%s'; correct e2e/suites.txt", test.name(), entry.needs())
                            .isSubsetOf(SuiteList.NEEDS.subList(0, SuiteList.NEEDS.indexOf(entry.needs()) + 1)));
        }
    }

    @Test
    void every_promise_has_tests_in_the_default_run() throws IOException {
        Pattern named = Pattern.compile("\\w+Test");
        List<String> cells = Files.readAllLines(SuiteList.ROOT.resolve("docs/develop/testing.md")).stream()
                .filter(line -> line.matches("\\| \\d+\\. .*"))
                .map(line -> line.split("\\|")[2])
                .toList();
        Map<String, Boolean> byDefault = ALL.stream()
                .collect(Collectors.toMap(
                        test -> test.type().getSimpleName(), SuiteListTest::runsByDefault, Boolean::logicalOr));

        try (Stream<Path> files = Files.walk(SuiteList.ROOT.resolve("operator"))) {
            for (Path file :
                    files.filter(it -> it.toString().endsWith("Test.java")).toList()) {
                byDefault.merge(
                        file.getFileName().toString().replace(".java", ""),
                        !Files.readString(file).contains("\n@Tag(\"slow\")"),
                        Boolean::logicalOr);
            }
        }

        assertThat(cells)
                .isNotEmpty()
                .allSatisfy(cell -> assertThat(named.matcher(cell).results())
                        .isNotEmpty()
                        .allMatch(name -> byDefault.getOrDefault(name.group(), false)));
    }

    @Test
    void a_line_without_a_need_is_refused() {
        assertThatThrownBy(() -> SuiteList.parse("pods path/ATest path/BTest"))
                .hasMessageContainingAll("e2e/suites.txt", "api-server", "found: pods path/ATest");
    }
}
