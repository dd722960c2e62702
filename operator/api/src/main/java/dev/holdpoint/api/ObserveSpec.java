package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** The backend from which a stack that only plans reads its state. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class ObserveSpec {
    public static final String BACKENDS = "^(s3|gcs|azurerm|http|remote|consul|pg|kubernetes|oss|cos|oci)$";

    @Required
    @Pattern(BACKENDS)
    @Size(max = 16)
    @JsonPropertyDescription("Type of the backend, as in a backend block. Use remote for a cloud block.")
    public String backend;

    @Size(max = 32)
    @JsonPropertyDescription(
            "The backend's arguments. A secret one belongs in secrets.planEnv, as STATE_BACKEND_ and its name.")
    public List<BackendArgument> config;
}
