package dev.inlay.spring.internal.dashboard;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties of the dashboard inside the application. They are in this module, so that an application without the dashboard's
 * library is told what it lacks.
 *
 * @param enabled Whether the application serves the dashboard. It needs the dependency dev.inlay:inlay-dashboard.
 * @param path The path of the dashboard, below the application's context path.
 * @param readRole With Spring Security, the role or authority that may see the dashboard.
 * @param writeRole With Spring Security, the role or authority that may also make changes.
 * @param token Without Spring Security, the secret of the dashboard's link, with at least 16 characters. If it is not set, each start
 *     prints a link that works only on the application's machine.
 * @param hidePayloads Whether the dashboard hides the arguments of jobs, the inputs and results of workflows, the data of events, and stored
 *     values.
 */
@ConfigurationProperties("inlay.dashboard")
public record DashboardProperties(
        @DefaultValue("false") boolean enabled,
        @DefaultValue("/inlay") String path,
        @DefaultValue("INLAY_READ") String readRole,
        @DefaultValue("INLAY_WRITE") String writeRole,
        @Nullable String token,
        @DefaultValue("false") boolean hidePayloads) {

    /** Leaves out the token. */
    @Override
    public String toString() {
        return "DashboardProperties[enabled=" + enabled + ", path=" + path + "]";
    }
}
