package dev.holdpoint.app.credentials;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.git.GitLogin;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ReaderLoginTest {
    private static final String URL = "https://git.example/infra.git";

    private long now;
    private Supplier<Optional<GitLogin>> operator = () -> login(URL, "second");
    private final ReaderLogin reader = new ReaderLogin(login(URL, "first"), () -> operator.get(), () -> now);

    private static Optional<GitLogin> login(String url, String token) {
        return Optional.of(new GitLogin(url, "reader", token));
    }

    private String token() {
        ChangeRepository repository = new ChangeRepository();
        repository.getMetadata().setName("infra");
        repository.setSpec(new RepositorySpec());
        repository.getSpec().url = URL;
        return reader.login(repository).secret();
    }

    @Test
    void a_run_that_waits_long_gets_a_new_token() {
        assertThat(token()).isEqualTo("first");
        now += ReaderLogin.RENEW_AFTER.toNanos();
        assertThat(token()).isEqualTo("second");
    }

    @Test
    void the_old_token_stays_when_the_operator_does_not_answer() {
        operator = () -> {
            throw new Unavailable("away");
        };
        now += ReaderLogin.RENEW_AFTER.toNanos();
        assertThat(token()).isEqualTo("first");
    }

    @Test
    void a_token_for_another_url_is_not_used() {
        operator = () -> login("https://other.example/infra.git", "second");
        now += ReaderLogin.RENEW_AFTER.toNanos();
        assertThatThrownBy(this::token).isInstanceOf(Stalled.class).hasMessageContaining("another URL");
    }
}
