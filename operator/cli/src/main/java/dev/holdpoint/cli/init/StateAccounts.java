package dev.holdpoint.cli.init;

import dev.holdpoint.cli.adopt.Adoption;
import dev.holdpoint.cli.adopt.BackendLogin;
import dev.holdpoint.cli.init.CloudOptions.Flag;
import dev.holdpoint.ports.backend.StateAccount;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Chooses the AWS account in which each new stack's S3 backend signs in. */
final class StateAccounts {
    private final InitContext context;
    private final CloudAnswers answers;
    private final Consumer<String> usedProfile;
    private final Set<String> guessed = new TreeSet<>();

    /** @param usedProfile is told of each backend's profile, because {@code --aws-profile} may name its account */
    StateAccounts(InitContext context, CloudAnswers answers, Consumer<String> usedProfile) {
        this.context = context;
        this.answers = answers;
        this.usedProfile = usedProfile;
    }

    /** Empty if neither the backend nor the stack names one. */
    Optional<String> of(Adoption.DraftedStack draft, String bucket) {
        String stack = draft.stack().name();
        BackendLogin login = new BackendLogin(draft.s3());
        login.profile().ifPresent(usedProfile);
        Optional<String> flagged = answers.given(Flag.AWS_STATE_ACCOUNT, stack);
        Optional<String> ofProfile = login.profile()
                .filter(any -> !login.assumesRole())
                .flatMap(name -> StateAccount.ofProfile(draft.spec(), name)
                        .or(() -> Optional.ofNullable(
                                context.options().cloud.awsProfiles().accounts().get(name))));
        return flagged.filter(any -> answers.names(Flag.AWS_STATE_ACCOUNT, stack))
                .or(login::account)
                .or(() -> ofProfile)
                .or(() -> flagged)
                .or(() -> StateAccount.ofRuns(draft.spec())
                        .map(own -> isInDoubt(draft, login) ? ask(stack, bucket, own) : own));
    }

    /** A backend without a login of its own uses the pipeline's, which providers with a profile or a role say nothing about. */
    private boolean isInDoubt(Adoption.DraftedStack draft, BackendLogin login) {
        return login.assumesRole()
                || login.arguments().containsKey("profile")
                || (draft.spec().cloud.awsProfiles != null
                        && Stream.of(Flag.AWS_ACCOUNT, Flag.AWS_PLAN_ROLE)
                                .allMatch(flag -> answers.given(
                                                flag, draft.stack().name())
                                        .isEmpty()));
    }

    private String ask(String stack, String bucket, String own) {
        if (!context.asks()) {
            guessed.add(stack);
            return own;
        }
        return answers.ask(Flag.AWS_STATE_ACCOUNT, "AWS account ID of the state bucket " + bucket, Optional.of(own))
                .orElse(own);
    }

    /** The stacks whose own account was taken for that of their state, although that is in doubt. */
    Set<String> guessed() {
        return guessed;
    }
}
