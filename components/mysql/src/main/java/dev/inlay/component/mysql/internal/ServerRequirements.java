package dev.inlay.component.mysql.internal;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.sql.Session;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What members, jobs, locks and events need of a server. */
final class ServerRequirements {

    private static final String VARIABLES = """
            SHOW VARIABLES WHERE Variable_name IN ('version', 'version_comment', 'innodb_page_size', 'log_bin', 'binlog_format',
              'wsrep_on', 'wsrep_provider', 'group_replication_group_name', 'group_replication_single_primary_mode')""";

    private static final Pattern VERSION = Pattern.compile("(?:5\\.5\\.5-)?(\\d{1,4})\\.(\\d{1,2})\\..*");

    /** They speak the protocol, but do not have InnoDB's locks. */
    private static final Pattern IMITATION = Pattern.compile("(?i)TiDB|Vitess|OceanBase|SingleStore|MemSQL");

    private static final int PAGE_BYTES = 16_384;

    private ServerRequirements() {}

    /** @throws InvalidComponentException with the reason if the server could not keep the guarantees */
    static void check(Session session) throws SQLException {
        Map<String, String> variables = new HashMap<>();
        session.queryWhile(VARIABLES, row -> {
            variables.put(row.require(0, String.class), Objects.requireNonNullElse(row.get(1, String.class), ""));
            return true;
        });
        String refusal = refusal(variables);
        if (refusal != null) {
            throw new InvalidComponentException(refusal);
        }
    }

    /** Null for a suitable server. A variable that the server does not have is missing. */
    static @Nullable String refusal(Map<String, String> variables) {
        UnaryOperator<String> value = name -> variables.getOrDefault(name, "");
        String version = value.apply("version");
        Matcher imitation = IMITATION.matcher(version + " " + value.apply("version_comment"));
        if (imitation.find()) {
            return "the server is " + imitation.group()
                    + ", which does not lock rows as InnoDB does (expected: MySQL or MariaDB)";
        }
        Matcher numbers = VERSION.matcher(version);
        int oldest = version.contains("MariaDB") ? 1006 : 800;
        if (numbers.matches()
                && Integer.parseInt(numbers.group(1)) * 100 + Integer.parseInt(numbers.group(2)) < oldest) {
            return "the server has the version " + version
                    + ", which cannot skip locked rows (expected: MySQL 8.0 or later, or MariaDB 10.6 or later)";
        }
        if (value.apply("wsrep_on").equals("ON")
                && !value.apply("wsrep_provider").equals("none")) {
            return severalWriters("a Galera cluster");
        }
        if (!value.apply("group_replication_group_name").isEmpty()
                && value.apply("group_replication_single_primary_mode").equals("OFF")) {
            return severalWriters("Group Replication in multi-primary mode");
        }
        if (value.apply("log_bin").equals("ON") && value.apply("binlog_format").equals("STATEMENT")) {
            return "the server has binlog_format=STATEMENT, with which it refuses writes at the isolation level read committed"
                    + " (expected: ROW or MIXED)";
        }
        String page = value.apply("innodb_page_size");
        if (page.matches("\\d{1,9}") && Integer.parseInt(page) < PAGE_BYTES) {
            return "the server has innodb_page_size=" + page
                    + ", so its indexes cannot hold long keys (expected: at least " + PAGE_BYTES + ")";
        }
        return null;
    }

    private static String severalWriters(String kind) {
        return "the server is part of " + kind
                + ", where several servers accept writes and a row lock holds on only one,"
                + " so two instances could run the same job (expected: a server with one primary)";
    }
}
