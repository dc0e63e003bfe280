package dev.inlay.spring.internal.diagnostics;

import dev.inlay.component.ComponentInitException;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.component.ClusterDefaults;
import dev.inlay.internal.component.LoginRefusedException;
import dev.inlay.internal.sql.ForeignTableException;
import dev.inlay.internal.sql.MySqlProbes;
import dev.inlay.internal.sql.PostgresProbes;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.NestedExceptionUtils;

/** Analyzes a {@link ComponentInitException}: a component could not be initialized. */
final class ComponentInitFailureAnalyzer extends AbstractFailureAnalyzer<ComponentInitException> {

    /** A SQLSTATE. */
    private static final String NO_RIGHT = "42501";

    private static final int MYSQL_NO_RIGHT = 1142;

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, ComponentInitException failure) {
        Throwable reason = failure.getCause() == null ? failure : failure.getCause();
        List<String> description = new ArrayList<>();
        description.add("Component: " + failure.displayName());
        if (failure.address() != null) {
            description.add("Address:   " + failure.address());
        }
        description.add("Cause:     " + (reason.getMessage() == null ? reason.toString() : reason.getMessage()));
        String withoutCluster = failure.source().equals(ClusterDefaults.SOURCE) && isUnfit(reason)
                ? "\nTo keep Inlay's data out of that database, set inlay.cluster.store=none."
                : "";
        return new FailureAnalysis(String.join("\n", description), action(failure, reason) + withoutCluster, failure);
    }

    /** Whether the database cannot hold a cluster, as opposed to being unreachable. */
    private static boolean isUnfit(Throwable reason) {
        return reason instanceof InvalidComponentException
                || (NestedExceptionUtils.getMostSpecificCause(reason) instanceof SQLException sql
                        && (NO_RIGHT.equals(sql.getSQLState()) || sql.getErrorCode() == MYSQL_NO_RIGHT));
    }

    private static String otherTableNames(ComponentInitException failure) {
        String cure;
        if (!failure.source().equals(ClusterDefaults.SOURCE)) {
            cure = "Set the field that the cause names for the component in " + failure.source() + ".";
        } else if (failure.displayName().contains("(state.")) {
            cure = "Remove inlay.state.prefix-new-tables=false if it is set, or choose the names with"
                    + " inlay.state.metadata.tablePrefix and inlay.state.metadata.metadataTableName.";
        } else {
            cure =
                    "Set inlay.cluster.metadata.tablePrefix in all instances, for example to shop_inlay_. Jobs and events"
                            + " in tables with the former prefix are not moved.";
        }
        return "Inlay needs another name for its table, and has not changed yours.\n" + cure;
    }

    private static String action(ComponentInitException failure, Throwable reason) {
        if (NestedExceptionUtils.getMostSpecificCause(reason) instanceof ForeignTableException) {
            return otherTableNames(failure);
        }
        boolean isRefusedLogin = LoginRefusedException.isCauseOf(reason);
        if (failure.source().equals(ClusterDefaults.SOURCE)) {
            String state = NestedExceptionUtils.getMostSpecificCause(reason) instanceof SQLException sql
                    ? sql.getSQLState()
                    : null;
            int code = NestedExceptionUtils.getMostSpecificCause(reason) instanceof SQLException sql
                    ? sql.getErrorCode()
                    : 0;
            if (code == MYSQL_NO_RIGHT) {
                return "Add Inlay's migration, classpath:db/inlay/mysql, to Flyway or Liquibase, and grant the rights on its tables (see docs/mysql.md).";
            }
            if (NO_RIGHT.equals(state)) {
                return "Add Inlay's migration, classpath:db/inlay/postgresql, to Flyway or Liquibase, or run its file with psql, and grant the rights on its tables (see docs/postgresql.md)."
                        + "\nThe schema of the migration must be in the search path of the application's connections, as with spring.datasource.hikari.schema.";
            }
            if (PostgresProbes.READ_ONLY.equals(state) || code == MySqlProbes.READ_ONLY) {
                return "Connect to the primary. With a routing DataSource, make the primary its default target, or put @InlayDataSource on the primary's bean.";
            }
            if (reason instanceof InvalidComponentException) {
                return "Correct what the cause names. A metadata field of the cluster is the property inlay.cluster.metadata.<field>.";
            }
            // These components have neither initTimeout nor ignoreErrors for a user to set.
            return isRefusedLogin
                    ? "Correct the user, password or database in the application's connection settings or inlay.cluster.metadata."
                            + "\nTo wait for a user or database that is created later, set inlay.cluster.init-timeout above 30s."
                    : "Check that the database of the cluster is reachable, and the application's connection settings or"
                            + " inlay.cluster.metadata. See docs/cluster.md."
                            + "\nTo wait longer for the database, increase inlay.cluster.init-timeout.";
        }
        if (isRefusedLogin) {
            return "Correct the user, password or database of the component in " + failure.source()
                    + ".\nTo wait for a user or database that is created later, increase initTimeout.";
        }
        if (reason instanceof InvalidComponentException) {
            return "Correct the component in " + failure.source() + ".";
        }
        return "Check that the backing service is reachable, or correct the component in "
                + failure.source()
                + ".\nTo wait longer for the service, increase initTimeout. To start without the component, set"
                + " ignoreErrors to true.";
    }
}
