package dev.inlay.cli.application;

import dev.inlay.cli.local.ApiConnection;
import dev.inlay.cli.local.FailedRequestException;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The mixin with {@code --url}, which chooses an application by the dashboard that it serves. */
public final class DashboardOption {

    @Option(
            names = "--url",
            paramLabel = "URL",
            scope = ScopeType.INHERIT,
            description =
                    "Use the application that serves its dashboard at this URL. The login is in INLAY_DASHBOARD_USERNAME and INLAY_DASHBOARD_PASSWORD, or INLAY_DASHBOARD_TOKEN.")
    private @Nullable String url;

    /** @param id the URL if the application does not tell its id */
    public record Application(ApiConnection api, String id) {}

    public boolean isSet() {
        return url != null;
    }

    /** Only if the option is set. The environment has the login. */
    public Application connect(Map<String, String> environment) throws UsageException, FailedRequestException {
        String dashboard = Objects.requireNonNull(url);
        ApiConnection api = ApiConnection.through(new DashboardClient(dashboard, environment));
        return new Application(api, JsonApi.appIdOf(api).orElse(dashboard));
    }
}
