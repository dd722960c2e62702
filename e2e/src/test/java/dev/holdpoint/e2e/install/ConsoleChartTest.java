package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.GoTool;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConsoleChartTest {
    private static final String LOGIN = ",console.url=https://console.example,console.oidc.issuer=https://id.example"
            + ",console.oidc.clientId=holdpoint";

    private static Command template(String values) {
        return Command.of(
                ChartTest.tool(GoTool.HELM),
                "template",
                ChartTest.CHART.toString(),
                "--show-only=templates/console.yaml",
                "--set=image=example.com/holdpoint@sha256:" + "a".repeat(64) + ",rosterPin=" + "b".repeat(64)
                        + ",installers={ada},console.enabled=true" + values);
    }

    @Test
    void without_a_login_the_console_has_no_service_and_it_may_only_read_five_kinds() throws IOException {
        Map<String, JsonNode> objects = ChartTest.objects(
                template(",proxy.url=http://proxy.example:3128").run());

        assertThat(objects).hasSize(6).doesNotContainKey("Service holdpoint-console/console");
        assertThat(objects.get("ClusterRole /holdpoint-console")
                        .path("rules")
                        .toString()
                        .replace("\"", ""))
                .isEqualTo("[{apiGroups:[holdpoint.dev],resources:[infrastructurechanges,infrastructurestacks,"
                        + "stackstates,deletionguards,changerepositories],verbs:[get,list,watch]}]");
        JsonNode deployment = objects.get("Deployment holdpoint-console/console");
        assertThat(deployment.findValuesAsText("secretName")).containsExactly("console-git");
        assertThat(deployment.toString()).contains("HOLDPOINT_PROXY").doesNotContain("--oidc");
    }

    @Test
    void a_login_adds_a_service_and_needs_groups() throws IOException {
        Map<String, JsonNode> objects =
                ChartTest.objects(template(LOGIN + ",console.oidc.groups={sre,shop:Platform Team}")
                        .run());

        assertThat(objects).containsKey("Service holdpoint-console/console");
        assertThat(objects.get("Deployment holdpoint-console/console").toString())
                .contains("\"--oidc-group=sre\",\"--oidc-group=shop:Platform Team\"");
        assertThat(template(LOGIN).attempt().output()).contains("name at least one group");
    }
}
