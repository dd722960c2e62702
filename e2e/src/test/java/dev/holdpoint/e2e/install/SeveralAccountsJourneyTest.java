package dev.holdpoint.e2e.install;

import static dev.holdpoint.e2e.aws.TeamAccounts.BUCKET;
import static dev.holdpoint.e2e.aws.TeamAccounts.MONITORING;
import static dev.holdpoint.e2e.aws.TeamAccounts.PEOPLE;
import static dev.holdpoint.e2e.aws.TeamAccounts.SHOP;
import static dev.holdpoint.e2e.aws.TeamAccounts.STATES;
import static dev.holdpoint.e2e.aws.TeamAccounts.role;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.folder.AwsModule;
import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.Conda;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.install.ExampleWebapp;
import dev.holdpoint.devtools.install.NewUser;
import dev.holdpoint.devtools.registry.CondaProvider;
import dev.holdpoint.devtools.registry.LocalRegistry;
import dev.holdpoint.e2e.aws.IamSimulator;
import dev.holdpoint.e2e.aws.MotoAccounts;
import dev.holdpoint.e2e.aws.MotoAccounts.Call;
import dev.holdpoint.e2e.aws.TeamAccounts;
import dev.holdpoint.e2e.cluster.EmptyCluster;
import dev.holdpoint.e2e.docs.DocPage;
import dev.holdpoint.e2e.journey.TeamJourney;
import dev.holdpoint.e2e.journey.TeamSite;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A team moves in with an unedited repository, handles an emergency, and leaves again, on pods. Its providers assume roles in two AWS
 * accounts, and its state and lock table are in a third. The IAM simulator judges each request to STS and for the state.
 */
class SeveralAccountsJourneyTest extends TeamJourney {
    private static final String CUTOVER = OnTeamBucket.CUTOVER;
    private static final String BUILDER = role(SHOP, "builder");
    private static final String SHOP_PLANS = role(SHOP, "holdpoint-app-plan");
    private static final String MONITORING_PLANS = role(MONITORING, "holdpoint-app-plan");
    private static final Pattern MODULE =
            Pattern.compile("terraform -chdir=(\\S+) init && terraform -chdir=\\S+ apply");

    private final DocPage page = DocPage.of(ROOT, "docs/start/move-a-team.md");
    private final DocPage emergencies = DocPage.of(ROOT, "docs/operate/emergencies.md");
    private MotoAccounts aws;
    private TeamAccounts accounts;
    private NewUser ben;
    private NewUser cleo;
    private NewUser onCall;

    /** The pull request that is open during the cutover. */
    private String release;

    @Test
    void an_unedited_repository_is_observed_applied_fixed_at_night_and_handed_back(@TempDir Path folder)
            throws IOException {
        try (TeamSite own = new TeamSite(EmptyCluster.NAME, ROOT.resolve("e2e/src/test/resources/several-accounts"));
                MotoAccounts moto = new MotoAccounts(folder, own.cluster().nodeAddress(), IamSimulator.command())) {
            aws = moto;
            try {
                use(own);
                beforeHoldpoint();
                observe();
                reviewWhileObserving();
                cutOver();
                applyAsTheRoleOfEachAccount();
                onCallAppliesInBothAccounts();
                theEmergencyComesBack();
                leave();
                verifyLedger();
                assertThat(accounts.lockTable(SHOP)).as("the decoy table").isEmpty();
            } catch (AssertionError | RuntimeException e) {
                own.describe();
                System.err.println(moto.lastWords());
                throw e;
            }
        }
    }

    private void beforeHoldpoint() throws IOException {
        Cache cache = Cache.ofThisMachine();
        Progress progress = new Progress(System.err, cache);
        ExampleWebapp programs = new ExampleWebapp(ROOT, cache, progress);
        new LocalRegistry(cache, progress)
                .with(CondaProvider.AWS)
                .withTerraform(ExampleWebapp.TERRAFORM, programs.terraform());
        accounts = new TeamAccounts(aws);
        ben = site.colleague("ben");
        cleo = site.colleague("cleo");
        ada = signedIn("user-" + PEOPLE + "-pipeline");
        ada.link(programs.terraform());
        ada.link(Conda.find()
                .orElseThrow()
                .installWithDependencies("awscli", "2", cache, progress)
                .resolve("bin/aws"));
        ada.link(Path.of(Command.of("sh", "-c", "command -v rm").run().strip()));
        TextFile.write(
                ada.home().resolve(".terraformrc"), programs.cliConfiguration(LocalRegistry.url(site.cluster())));
        write("app/backend.tfbackend", accounts.backendFile());
        write("app/.terraform-version", ExampleWebapp.TERRAFORM + "\n");
        assertThat(pipeline("apply -auto-approve").output()).contains("2 added");
        onlyMergerOfMain("ada");
        ada.type("git add -A && git commit -qm 'Add the backend and the lock file' && git push -q origin main");
    }

    /** Ada's shell with these AWS keys. */
    private NewUser signedIn(String identity) {
        Map<String, String> variables = new HashMap<>(aws.environment(identity));
        variables.put("AWS_PAGER", "");
        variables.put("TF_CLI_ARGS", "-no-color");
        // This cluster has no IRSA, so the attestor gets a key of its role.
        variables.put("HOLDPOINT_COPIES_ACCESS_KEY_ID", "role-" + SHOP + "-holdpoint-attestor");
        variables.put("HOLDPOINT_COPIES_SECRET_ACCESS_KEY", "none");
        return new NewUser(ada.home(), ada.kubeconfig(), ada.authority(), variables);
    }

    /** The old pipeline, which knows nothing of Holdpoint. */
    private Command.Result pipeline(String command) {
        return ada.attempt(
                "cd app && export TF_DATA_DIR=~/pipeline && terraform init -input=false -backend-config=backend.tfbackend >/dev/null && terraform "
                        + command);
    }

    private void thePipelinePlansAsBefore() throws IOException {
        aws.takeCalls();
        assertThat(pipeline("plan").output()).contains("No changes");
        assertThat(callers(aws.takeCalls(), "sns:.*")).containsOnly(BUILDER, role(MONITORING, "deployer"));
    }

    /** Each account's administrator applies the modules that this output names. */
    private void applyModules(String output) {
        Map<String, String> commands = new TreeMap<>();
        MODULE.matcher(output).results().forEach(it -> commands.put(it.group(1), it.group()));
        assertThat(commands).as(output).isNotEmpty();
        commands.forEach((module, command) -> administrator(
                        new AwsModule(Path.of(module)).account().orElseThrow())
                .type("{ " + command + " -auto-approve; } >~/module.log"));
    }

    private NewUser administrator(String account) {
        return signedIn("user-" + account + "-admin");
    }

    /** With an endpoint of its own, the AWS CLI needs a region even for IAM. */
    private void administer(String account, String awsCommand) {
        administrator(account).type(awsCommand + " --region " + MotoAccounts.REGION);
    }

    private void observe() throws IOException {
        String registry = LocalRegistry.url(site.cluster());
        String written = ada.type(page.block("holdpoint init").strip() + site.initFlags()
                + " --set replicas=1 --release-mirror " + registry
                + " --cloud-env AWS_ENDPOINT_URL=" + aws.endpoint + " --aws-admin-for " + role(MONITORING, "deployer")
                + " --emergency-role on-call@shop.example");
        for (AwsModule module : AwsModule.all(new InstallFolder(ada.home().resolve("holdpoint")))) {
            TextFile.write(
                    module.root().resolve("terraform.tfvars"),
                    "emergency_principals = [\"arn:aws:iam::" + PEOPLE + ":root\"]\n");
        }
        applyModules(written);
        List.of(ben, cleo)
                .forEach(it -> it.type(page.block("holdpoint settings sign").replace("~/", "~/../ada/")));
        assertThat(ada.type(page.block("holdpoint install"))).contains("Holdpoint is ready.");
        assertThat(ada.type("git status --porcelain")).isBlank();
    }

    private static String topic(String name, String provider) {
        return "resource \"aws_sns_topic\" \"%1$s\" {\n  provider = %2$s\n  name     = \"%1$s\"\n}\n"
                .formatted(name, provider);
    }

    private static List<String> callers(List<Call> calls, String actions) {
        return calls.stream()
                .filter(it -> it.allowed() && it.action().matches(actions))
                .map(Call::caller)
                .distinct()
                .toList();
    }

    /** Who created each topic. The SDK may repeat a request. */
    private static Map<String, String> creators(List<Call> calls) {
        return calls.stream()
                .filter(it -> it.action().equals("sns:CreateTopic"))
                .distinct()
                .collect(Collectors.toMap(Call::resource, Call::caller));
    }

    private void reviewWhileObserving() throws IOException {
        aws.takeCalls();
        branch("release");
        write("app/release.tf", topic("refunds", "aws") + topic("pages", "aws.monitoring"));
        release = open("Add refunds and pages");

        assertThat(awaitComment(release, "2 to add, 0 to change, 0 to destroy"))
                .containsIgnoringCase("advice")
                .contains(
                        "in AWS account " + SHOP + ", through provider aws)",
                        "in AWS account " + MONITORING + ", through provider aws.monitoring)");
        List<Call> calls = aws.takeCalls();
        assertThat(callers(calls, "sns:.*")).containsOnly(SHOP_PLANS, MONITORING_PLANS);
        assertThat(callers(calls, "s3:GetObject")).containsOnly(role(STATES, "holdpoint-app-state"));
        assertThat(callers(calls, "sts:AssumeRole|s3:Put.*|dynamodb:.*")).isEmpty();
        assertThat(signedIn("role-" + SHOP + "-holdpoint-app-plan")
                        .attempt("aws sts assume-role --region " + MotoAccounts.REGION
                                + " --role-session-name agent --role-arn " + BUILDER)
                        .output())
                .contains("AccessDenied");
        branch("work");
        thePipelinePlansAsBefore();
    }

    private void cutOver() throws IOException {
        onlyMergerOfMain("operator");
        // This cluster has no DNS, which the check run takes for a failure.
        String checked =
                expect(6, page.block("holdpoint cutover app").strip() + " --yes --write-back --skip-check-run");
        applyModules(checked);
        String signed = expect(3, found(CUTOVER, checked) + " --yes");
        assertThat(signed)
                .contains("trust policy of " + BUILDER)
                .doesNotContain("trust policy of " + role(MONITORING, "deployer"));
        accounts.letBuilderTrust(found("(?m)^ *(\\{\"Sid\":\"HoldpointApplies\".*)$", signed));
        ben.type(found("(?m)^ *(holdpoint settings sign .*)$", signed));
        // This run makes the switch, so it asks again whether the pipeline is off.
        String opened = expect(3, "echo y | " + found(CUTOVER, signed));
        String pull = pullRequest(opened);
        awaitPlan(pull, "No changes");
        List.of(ben, cleo).forEach(it -> it.type(found(OnTeamBucket.APPROVE, opened)));
        ada.type("holdpoint wait " + pull);
        applyModules(opened);

        String complete = ada.type(found(CUTOVER, opened));

        assertThat(complete).contains("The cutover of app is complete", "is locked");
        assertThat(admin.run("get", "infrastructurestack", "app", "-o", "jsonpath={.spec.backend}"))
                .contains(role(STATES, "holdpoint-backend"))
                .doesNotContain("acceptPlanAccess");
        assertThat(accounts.lockTable(STATES)).anyMatch(item -> item.contains("holdpoint-app"));
        assertThat(pipeline("plan").output()).contains("Error acquiring the state lock", "holdpoint-app");
        administer(SHOP, found("(?m)^ *(aws iam put-role-policy .*)$", complete));
        administer(
                STATES,
                "aws s3api put-bucket-policy --bucket " + BUCKET + " --policy file://"
                        + found("(/\\S+/bucket-policies/\\S+\\.json)", complete));
        assertThat(pipeline("plan -lock=false").output()).contains("403");
    }

    private void applyAsTheRoleOfEachAccount() throws IOException {
        awaitPlan(release, "Waiting for approval", "2 to add, 0 to change, 0 to destroy");
        aws.takeCalls();
        clickApprove(release, "ben", "cleo");
        awaitMerge(release);
        ada.type("holdpoint wait " + release);
        awaitBackend("Current");

        List<Call> calls = aws.takeCalls();
        assertThat(creators(calls))
                .isEqualTo(Map.of("refunds", BUILDER, "pages", role(MONITORING, "holdpoint-app-apply")));
        assertThat(callers(calls, "s3:(Get|Put)Object|dynamodb:.*")).containsOnly(role(STATES, "holdpoint-backend"));
        assertThat(callers(calls, "sts:AssumeRole")).isSubsetOf(role(SHOP, "holdpoint-attestor"));
        assertThat(aws.topics(SHOP)).contains("refunds").doesNotContain("pages");
    }

    private void awaitBackend(String reason) {
        await(
                "the backend's condition is " + reason,
                () -> admin.run(
                                "get",
                                "infrastructurestack",
                                "app",
                                "-o",
                                "jsonpath={.status.conditions[?(@.type=='BackendKept')].reason}")
                        .strip()
                        .equals(reason));
    }

    /** A block of the page, for this stack. */
    private String emergency(String words) {
        return emergencies.block(words).replace("prod", "app");
    }

    private void onCallAppliesInBothAccounts() throws IOException {
        // On-call has entered an MFA code, once.
        String key = signedIn("user-" + PEOPLE + "-on-call")
                .type("aws sts get-session-token --region " + MotoAccounts.REGION + " --serial-number arn:aws:iam::"
                        + PEOPLE + ":mfa/on-call --token-code 123456 --query Credentials.AccessKeyId --output text")
                .strip();
        onCall = signedIn(key);
        TextFile.write(
                ada.home().resolve(".aws/credentials"),
                "[default]\naws_access_key_id = " + key + "\naws_secret_access_key = none\n");
        String inputs = onCall.type(emergency("holdpoint stack inputs"));
        aws.takeCalls();

        // One shell, because the pasted commands export the login.
        String said = onCall.type("echo yes | {\n" + inputs
                + "printf %s " + ShellWord.of(topic("standby", "aws") + topic("incident", "aws.monitoring"))
                + " >fix.tf\n"
                + "git add -A && git commit -qm 'Add a standby'\n"
                + found("(?m)^(terraform plan .*)$", inputs) + "\n" + emergency("apply emergency.tfplan") + "\n}");

        assertThat(said).contains("successfully unlocked", "No changes", "2 added, 0 changed, 0 destroyed");
        List<Call> calls = aws.takeCalls();
        assertThat(creators(calls))
                .isEqualTo(Map.of(
                        "standby",
                        role(SHOP, "holdpoint-emergency"),
                        "incident",
                        role(MONITORING, "holdpoint-emergency")));
        assertThat(callers(calls, "s3:PutObject")).containsOnly(role(STATES, "holdpoint-emergency"));
        assertThat(ada.type("git show --name-only --format=").strip()).isEqualTo("app/fix.tf");
    }

    private void theEmergencyComesBack() {
        onCall.type(emergency("git rebase"));
        String fix = asAda().post(
                        REPOSITORY + "/pulls", Map.of("head", "incident-311", "base", "main", "title", "Incident 311"))
                .path("number")
                .asText();
        awaitBackend("ForeignWrite");
        onCall.type(emergency("--undo"));
        TextFile.write(
                ada.home().resolve(".aws/config"),
                emergencies
                        .block("[profile emergency]")
                        .replace("123456789012", STATES)
                        .replaceAll("(?m)^ +", "")
                        .replaceFirst("mfa_serial.*\n", ""));
        String takeIn =
                pullRequest(onCall.type(emergency("holdpoint state restore").replace("42", fix)));
        awaitPlan(takeIn, "aws_sns_topic.standby", "aws_sns_topic.incident");
        String approve = command(takeIn, "holdpoint approve");
        List.of(ben, cleo).forEach(it -> it.type(approve));
        awaitPlan(fix, "Waiting for approval", "No changes");
        clickApprove(fix, "ben", "cleo");
        awaitMerge(fix);
        awaitBackend("Current");
    }

    private void leave() throws IOException {
        branch("leave");
        String signed = expect(3, "holdpoint cutover --undo app --yes");
        ben.type(found("(?m)^ *(holdpoint settings sign .*)$", signed));
        String left = ada.type(found(CUTOVER, signed));

        assertThat(left).contains("has unlocked it", "Remove the statement HoldpointApplies");
        accounts.letBuilderTrust();
        administer(SHOP, found("(?m)^ *(aws iam delete-role-policy .*)$", left));
        left.lines()
                .map(String::strip)
                .filter(line -> line.startsWith("Delete /"))
                .forEach(line -> ada.type(line.replace("Delete", "rm")));
        applyModules(left);
        administer(STATES, "aws s3api delete-bucket-policy --bucket " + BUCKET);
        assertThat(accounts.lockTable(STATES)).noneMatch(item -> item.contains("holdpoint-app"));
        thePipelinePlansAsBefore();
    }

    private void onlyMergerOfMain(String account) {
        protect(
                "main",
                Map.of(
                        "push_whitelist_usernames",
                        List.of(account),
                        "enable_merge_whitelist",
                        true,
                        "merge_whitelist_usernames",
                        List.of(account)));
    }

    private String expect(int exit, String line) {
        Command.Result result = ada.attempt(line);
        assertThat(result.exit()).as(result.output()).isEqualTo(exit);
        return result.output();
    }
}
