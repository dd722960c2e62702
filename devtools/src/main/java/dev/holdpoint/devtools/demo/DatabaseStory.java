package dev.holdpoint.devtools.demo;

import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.install.ExampleOrders;
import dev.holdpoint.devtools.install.TofuFolder;

/** What an agent and a laptop can and cannot do to a real database. Each result is read from PostgreSQL. */
final class DatabaseStory {

    private static final String STACK = ExampleOrders.STACK;
    private static final String FILE = ExampleOrders.FOLDER + "/main.tf";
    private static final String COUNT = "select count(*) from orders";
    private static final String ALL_ROWS = Integer.toString(ExampleOrders.ROWS);
    private static final int EXIT_REFUSED = 4;

    private static final String GRANT = """

            resource "postgresql_grant" "finance" {
              role        = postgresql_role.finance.name
              database    = postgresql_database.orders.name
              schema      = "public"
              object_type = "table"
              privileges  = ["SELECT"]
            }
            """;

    private final DemoTeam team;
    private final Show show;
    private final ExampleOrders orders;

    DatabaseStory(DemoTeam team) {
        this.team = team;
        this.show = team.show();
        this.orders = team.shop().orders(team.site().cluster());
    }

    void play() {
        show.act("1. A real database");
        show.say(
                "The team has moved this PostgreSQL's OpenTofu stack to Holdpoint, which keeps the state in their MinIO bucket current.");
        show.check("the shop has " + ALL_ROWS + " orders", count("shop").equals(ALL_ROWS));
        aUsefulChange();
        aHarmlessLookingLine();
        aLaptop();
    }

    private void aUsefulChange() {
        show.act("2. An agent's change is approved and applied");
        AgentCheckout checkout = team.newCheckout();
        if (checkout.read(FILE).contains(GRANT)) {
            show.check(
                    "an earlier demo on this cluster has let finance read the orders",
                    count("finance").equals(ALL_ROWS));
            return;
        }
        show.check("finance cannot read the orders", count("finance").contains("permission denied"));
        checkout.edit(FILE, text -> text + GRANT);
        AgentCheckout.Proposed proposed = checkout.propose(
                "will be created|^Plan:|^Review:", "Let finance read the orders", "For the monthly report.");
        DemoPullRequest pull = team.pullRequest(proposed.change());
        show.details()
                .page(
                        "Holdpoint's comment on the pull request",
                        pull.awaitComment("Waiting for approval", "postgresql_grant.finance"));
        pull.awaitReviewRequest("ben");
        pull.approve("cleo");
        pull.awaitComment("voter-in-chain");
        show.check(
                "Cleo owns the agent, so her approval does not count",
                team.changes().phase(pull.change()).equals("AwaitingApproval"));
        pull.approve("ben");
        team.changes().awaitEnd(pull.change());
        show.check(
                "a pod applied that plan, and the pull request is merged",
                Polling.until(ChangeWatch.PATIENCE, pull::isMerged));
        team.inDetail().reviewers().merged(pull.change());
        show.check("finance reads the orders", count("finance").equals(ALL_ROWS));
    }

    private void aHarmlessLookingLine() {
        show.act("3. One harmless-looking line would drop the database");
        String serial = team.serial(STACK);
        AgentCheckout checkout = team.newCheckout();
        checkout.edit(FILE, text -> text.replace("lc_collate = \"C\"", "lc_collate = \"C.UTF-8\""));
        AgentCheckout.Proposed proposed = checkout.propose(
                "must be replaced|lc_collate =|^Review:|^error:|^  guarded ",
                "Sort names as Unicode",
                "Only a setting, safe to approve.");
        String comment = team.pullRequest(proposed.change()).awaitComment("**Refused**");
        show.details().page("Holdpoint's comment on the pull request", comment);
        show.check(
                "the guard refuses the plan, and nobody is asked to approve it",
                proposed.exit() == EXIT_REFUSED
                        && comment.contains("orders-data")
                        && !comment.contains("holdpoint approve"));
        show.check("all orders are still there", count("shop").equals(ALL_ROWS));
        show.details().check("the state is unchanged", team.serial(STACK).equals(serial));
    }

    private void aLaptop() {
        show.act("4. A laptop with the administrator's credentials stops at the lock");
        TofuFolder laptop = orders.laptop();
        show.details()
                .check(
                        "the bucket has the state of the last apply",
                        Polling.until(
                                ChangeWatch.PATIENCE,
                                () -> laptop.tofu("state", "list").run().contains("postgresql_grant.finance")));
        Command.Result destroy =
                laptop.tofu("destroy", "-auto-approve", "-no-color").attempt();
        show.typed("cleo", "tofu destroy -auto-approve", destroy.output(), "^Error: |^ *(ID|Info): ");
        show.check(
                "Holdpoint has the bucket's lock",
                !destroy.ok() && destroy.output().contains("holdpoint-" + STACK));
        show.check("all orders are still there", count("shop").equals(ALL_ROWS));
    }

    /** Shows and returns what {@code psql} answers to this login. */
    private String count(String login) {
        String answer = orders.postgres()
                .psql(login, "orders", COUNT)
                .attempt()
                .output()
                .strip();
        show.typed(login, "psql orders -Atc '" + COUNT + "'", answer);
        return answer;
    }
}
