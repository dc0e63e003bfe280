package dev.inlay.controlplane.flag;

import dev.inlay.process.internal.flag.Flag;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** The programs of Dapr's control plane that this program can run, in the order of their start. */
public enum Role {
    SENTRY("Dapr Sentry certificate authority", "dapr.sentry", "sentry.SentryConfiguration"),
    OPERATOR("Dapr Operator", "dapr.operator", "operator.OperatorConfiguration"),
    INJECTOR("Dapr Sidecar Injector", "dapr.injector", "injector.InjectorConfiguration"),
    SCHEDULER("Dapr Scheduler Service", "dapr.scheduler", "scheduler.SchedulerConfiguration"),
    PLACEMENT("Dapr Placement Service", "dapr.placement", "placement.PlacementConfiguration"),
    DASHBOARD("Inlay Dashboard", "dapr.dashboard", "dashboard.DashboardConfiguration");

    private final String title;
    private final String scope;
    private final String configuration;

    Role(String title, String scope, String configuration) {
        this.title = title;
        this.scope = scope;
        this.configuration = "dev.inlay.controlplane." + configuration;
    }

    /** The name on the command line, and of the Spring profile. */
    public String lowerCase() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The name in the first log line. */
    public String title() {
        return title;
    }

    /** The scope of the log lines. */
    public String scope() {
        return scope;
    }

    /** The name of the Spring configuration class. */
    public String configuration() {
        return configuration;
    }

    /** The flags of this role, without the shared ones. */
    List<Flag> flags() {
        return switch (this) {
            case SENTRY -> RoleFlags.SENTRY;
            case OPERATOR -> RoleFlags.OPERATOR;
            case INJECTOR -> RoleFlags.INJECTOR;
            case SCHEDULER -> SchedulerFlags.ALL;
            case PLACEMENT -> RoleFlags.PLACEMENT;
            case DASHBOARD -> RoleFlags.DASHBOARD;
        };
    }

    /** Whether the API server of Kubernetes calls this role. */
    public boolean hasWebhook() {
        return this == OPERATOR || this == INJECTOR;
    }

    static Optional<Role> named(String name) {
        return Arrays.stream(values())
                .filter(role -> role.lowerCase().equals(name.strip()))
                .findFirst();
    }

    static String names() {
        return Arrays.stream(values()).map(Role::lowerCase).collect(Collectors.joining(", "));
    }
}
