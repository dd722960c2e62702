package dev.holdpoint.cli.workstation;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The places where common tools keep their credentials. Only their existence is checked, never their contents or
 * permissions.
 */
public enum Credentials {
    AWS(
            "AWS",
            "AWS_SECRET_ACCESS_KEY AWS_WEB_IDENTITY_TOKEN_FILE AWS_SHARED_CREDENTIALS_FILE AWS_CONTAINER_CREDENTIALS_FULL_URI",
            ".aws/credentials .aws/sso/cache .aws/cli/cache .aws/login/cache"),
    GOOGLE(
            "Google Cloud",
            "GOOGLE_APPLICATION_CREDENTIALS GOOGLE_CREDENTIALS GOOGLE_OAUTH_ACCESS_TOKEN",
            ".config/gcloud/application_default_credentials.json .config/gcloud/credentials.db"
                    + " AppData/Roaming/gcloud/application_default_credentials.json AppData/Roaming/gcloud/credentials.db"),
    AZURE(
            "Azure",
            "ARM_CLIENT_SECRET ARM_CLIENT_CERTIFICATE_PATH ARM_ACCESS_KEY AZURE_CLIENT_SECRET",
            ".azure/msal_token_cache.json .azure/service_principal_entries.json"),
    VAULT("Vault", "VAULT_TOKEN", ".vault-token"),
    TERRAFORM(
            "a service that runs Terraform",
            "TFE_TOKEN TF_TOKEN_app_terraform_io",
            ".terraform.d/credentials.tfrc.json AppData/Roaming/terraform.d/credentials.tfrc.json"),
    /** No way round a vote, unlike the others. */
    FORGE(
            "a Git host",
            "GH_TOKEN GITHUB_TOKEN GH_ENTERPRISE_TOKEN GITLAB_TOKEN",
            ".config/gh/hosts.yml .config/glab-cli/config.yml .git-credentials .config/git/credentials");

    private final String service;
    private final String variables;
    private final String files;

    Credentials(String service, String variables, String files) {
        this.service = service;
        this.variables = variables;
        this.files = files;
    }

    /** What they are for, for people. */
    public String service() {
        return service;
    }

    /** The variables that are set, and the files and folders that are not empty. */
    public List<String> in(Login login) {
        return Stream.concat(
                        Stream.of(variables.split(" "))
                                .filter(name -> login.variable(name).isPresent())
                                .map(name -> "$" + name),
                        Stream.of(files.split(" "))
                                .map(login.home()::resolve)
                                .filter(Credentials::hasContent)
                                .map(login::shown))
                .toList();
    }

    private static boolean hasContent(Path place) {
        String[] inside = place.toFile().list();
        return inside == null ? place.toFile().length() > 0 : inside.length > 0;
    }
}
