package dev.holdpoint.forge;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.forge.http.RestClient;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.SSLContext;

/** The paths and fields by which one forge's API describes accounts and repositories, for the setup commands. */
public interface DirectoryApi {
    /** @param remedy what to tell a person whose token is refused */
    RestClient client(ForgeAddress address, String token, Optional<SSLContext> trust, String remedy);

    String repositoryPath(ForgeAddress address);

    /** Whether the answer for {@link #repositoryPath} says that the token's account cannot push. */
    boolean isReadOnly(JsonNode repository);

    String lookupPath(String login);

    /**
     * The account in the answer for {@link #lookupPath}; empty if the answer describes none.
     *
     * @param get reads a further path, and is empty for one that does not exist
     */
    Optional<JsonNode> account(JsonNode answer, Function<String, Optional<JsonNode>> get);

    String login(JsonNode account);

    /** Empty if the forge shows none. */
    String fullName(JsonNode account);

    /** The address of commits made in the browser, if the account hides its own. */
    Optional<String> privateEmail(long id, String login, String host);

    /** The first page of each list of the account's public SSH keys. */
    List<String> keyPaths(long id, String login);
}
